/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A struct that a function returns ends with its expression, and so does a text in it.
 * Criterion's assertions on strings store the pointer, and read it one statement later.
 * KEPT(call).s stays valid until the enclosing block ends.
 */
#ifndef TESTS_KEPT_H
#define TESTS_KEPT_H

#define KEPT(call) ((const typeof(call)[]){(call)}[0])

#endif
