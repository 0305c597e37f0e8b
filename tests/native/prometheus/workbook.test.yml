# Tests of the rules for an SLO of 99.9 % and a timeout of 300 ms. The service gets 300 requests a second.
# `changes` counts how often the number of firing pages changes, so one page that resolves gives 2.
rule_files: [workbook.rules.yml]
evaluation_interval: 1m
tests:
  - name: a total failure fires one page
    interval: 1m
    input_series:
      - {series: 'http_requests_total{job="shop",code="200"}', values: '0+18000x360 6480000+0x20'}
      - {series: 'http_requests_total{job="shop",code="500"}', values: '0+0x360 18000+18000x20'}
    promql_expr_test:
      - {expr: 'count(ALERTS{severity="page",alertstate="firing"})', eval_time: 360m, exp_samples: []}
      - {expr: 'count(ALERTS{severity="page",alertstate="firing"})', eval_time: 365m, exp_samples: [{labels: '{}', value: 1}]}

  - name: a ten-minute outage pages once, resolves and opens no ticket
    interval: 1m
    input_series:
      - {series: 'http_requests_total{job="shop",code="200"}', values: '0+18000x360 6480000+0x9 6498000+18000x400'}
      - {series: 'http_requests_total{job="shop",code="500"}', values: '0+0x360 18000+18000x9 180000+0x400'}
    promql_expr_test:
      - {expr: 'changes((count(ALERTS{severity="page"}) or vector(0))[13h:1m])', eval_time: 760m, exp_samples: [{labels: '{}', value: 2}]}
      - {expr: 'max_over_time(ALERTS{alertname="ErrorBudgetBurn3d"}[13h])', eval_time: 760m, exp_samples: []}

  - name: servers that vanish page within three minutes, and other jobs do not
    interval: 1m
    input_series:
      - {series: 'http_requests_total{job="shop",code="200"}', values: '0+18000x60 stale'}
      - {series: 'http_requests_total{job="shop",code="500"}', values: '0+0x60 stale'}
      - {series: 'up{job="shop"}', values: '1+0x60 0+0x120'}
      - {series: 'up{job="backup"}', values: '1+0x60 0+0x120'}
    promql_expr_test:
      - {expr: 'ALERTS{severity="page"}', eval_time: 61m, exp_samples: []}
      - {expr: 'count by (job) (ALERTS{severity="page",alertstate="firing"})', eval_time: 63m, exp_samples: [{labels: '{job="shop"}', value: 1}]}
      - {expr: 'count by (job) (ALERTS{severity="page",alertstate="firing"})', eval_time: 180m, exp_samples: [{labels: '{job="shop"}', value: 1}]}

  - name: servers that leave service discovery page too
    interval: 1m
    input_series:
      - {series: 'http_requests_total{job="shop",code="200"}', values: '0+18000x60 stale'}
      - {series: 'up{job="shop"}', values: '1+0x60 stale'}
    alert_rule_test:
      - alertname: ErrorBudgetBurn
        eval_time: 63m
        exp_alerts:
          - exp_labels: {job: shop, severity: page}
            exp_annotations: {summary: 'shop is burning its error budget fast, or has no server up'}

  - name: servers that fail, vanish and come back failing page once
    interval: 1m
    input_series:
      - {series: 'http_requests_total{job="shop",code="200"}', values: '0+18000x60 1080000+0x2 stale _x89 0+0x9 18000+18000x60'}
      - {series: 'http_requests_total{job="shop",code="500"}', values: '0+0x60 18000+18000x2 stale _x89 0+18000x9 162000+0x60'}
      - {series: 'up{job="shop"}', values: '1+0x63 0+0x89 1+0x70'}
    promql_expr_test:
      - {expr: 'changes((count(ALERTS{severity="page"}) or vector(0))[4h:1m])', eval_time: 220m, exp_samples: [{labels: '{}', value: 2}]}

  - name: one server down, or a restarted server without requests, is no outage
    interval: 1m
    input_series:
      - {series: 'http_requests_total{job="shop",instance="a",code="200"}', values: '0+9000x30 stale'}
      - {series: 'http_requests_total{job="shop",instance="b",code="200"}', values: '0+9000x40 stale'}
      - {series: 'up{job="shop",instance="a"}', values: '1+0x30 0+0x30'}
      - {series: 'up{job="shop",instance="b"}', values: '1+0x61'}
    promql_expr_test:
      - {expr: 'max_over_time(ALERTS{severity="page"}[1h])', eval_time: 60m, exp_samples: []}

  - name: successful responses slower than the timeout page
    interval: 1m
    input_series:
      - {series: 'http_requests_total{job="shop",code="200"}', values: '0+18000x80'}
      - {series: 'http_request_duration_seconds_count{job="shop",code="200"}', values: '0+18000x80'}
      - {series: 'http_request_duration_seconds_bucket{job="shop",code="200",le="0.3"}', values: '0+18000x60 1080000+0x19'}
      - {series: 'http_request_duration_seconds_bucket{job="shop",code="200",le="+Inf"}', values: '0+18000x80'}
    promql_expr_test:
      - {expr: 'max_over_time(ALERTS[1h])', eval_time: 60m, exp_samples: []}
      - {expr: 'count by (severity) (ALERTS{alertstate="firing"})', eval_time: 62m, exp_samples: [{labels: '{severity="page"}', value: 1}]}

  - name: a slow burn opens a ticket, and a slow 5xx counts once
    interval: 1m
    input_series:
      - {series: 'http_requests_total{job="shop",code="200"}', values: '0+17964x60'}
      - {series: 'http_requests_total{job="shop",code="500"}', values: '0+36x60'}
      - {series: 'http_request_duration_seconds_count{job="shop",code="200"}', values: '0+17964x60'}
      - {series: 'http_request_duration_seconds_count{job="shop",code="500"}', values: '0+36x60'}
      - {series: 'http_request_duration_seconds_bucket{job="shop",code="200",le="0.3"}', values: '0+17946x60'}
      - {series: 'http_request_duration_seconds_bucket{job="shop",code="500",le="0.3"}', values: '0+0x60'}
    promql_expr_test:
      - {expr: 'round(10000 * job:http_request_errors:ratio_rate5m)', eval_time: 60m, exp_samples: [{labels: '{job="shop"}', value: 30}]}
      - {expr: 'count by (alertname) (ALERTS)', eval_time: 60m, exp_samples: [{labels: '{alertname="ErrorBudgetBurn3d"}', value: 1}]}

  - name: a histogram without a bucket at the timeout opens a ticket
    interval: 1m
    input_series:
      - {series: 'http_requests_total{job="shop",code="200"}', values: '0+18000x20'}
      - {series: 'http_request_duration_seconds_count{job="shop",code="200"}', values: '0+18000x20'}
      - {series: 'http_request_duration_seconds_bucket{job="shop",code="200",le="0.25"}', values: '0+9000x20'}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 16m, exp_samples: [{labels: '{alertname="LatencyBucketMissing"}', value: 1}]}
