/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The version of the program. It is printed and written into every result, and
 * `make deb` reads it from here. */
#ifndef CLI_VERSION_H
#define CLI_VERSION_H

#define HA_VERSION "0.19.0"

#endif
