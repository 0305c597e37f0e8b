# Tests of a single rule: an SLO of 99.95 %, a timeout of 1 s, no short window, and at least two failures.
rule_files: [own.rules.yml]
evaluation_interval: 1m
tests:
  - name: at one request a minute, the second failure pages, whether it is slow or a 5xx
    interval: 1m
    input_series:
      - {series: 'http_requests_total{job="shop",code="200"}', values: '0+1x69 69+1x30'}
      - {series: 'http_requests_total{job="shop",code="500"}', values: '0+0x69 1+0x30'}
      - {series: 'http_request_duration_seconds_count{job="shop",code="200"}', values: '0+1x69 69+1x30'}
      - {series: 'http_request_duration_seconds_bucket{job="shop",code="200",le="1.0"}', values: '0+1x69 69+1x9 78+1x20'}
    promql_expr_test:
      - {expr: 'max_over_time(ALERTS[2h])', eval_time: 79m, exp_samples: []}
      - {expr: 'count by (severity) (ALERTS{alertstate="firing"})', eval_time: 80m, exp_samples: [{labels: '{severity="page"}', value: 1}]}
