# SPDX-License-Identifier: GPL-3.0-or-later
telemetry: {}
privateNodes: {enabled: true}
controlPlane: {proxy: {}}
---
{apiVersion: nines/v1, kind: Host, zones: [a], nodes: [{name: 192.0.2.1}, {name: 192.0.2.2}]}
#> vcluster.yaml exportKubeConfig.server: telemetry: {} => exportKubeConfig: {server: "https://192.0.2.1"}
#> ChartControlPlane service.spec.externalIPs: proxy: {} => service: {spec: {externalIPs: [192.0.2.1]}}
#> ChartControlPlane endpoint: proxy: {} => endpoint: "192.0.2.1:443"
