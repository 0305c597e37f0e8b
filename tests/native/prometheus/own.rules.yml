# Alerts for an SLO of 99.95 % successful requests in 30 days.
#
# - A request fails if it returns a 5xx status or takes longer than 1 s.
# - Page when failures exceed 0.72 % over 1 h (with at least 2 failures).
# - Page when a job that served requests in the last day has had no server up for 2 min. All paging conditions share one alert, so an outage pages once.
# - Open a ticket if the latency histogram has had no bucket at 1 s for 15 min, because slow requests then go uncounted.
#
# Replace http_requests_total, http_request_duration_seconds and the label code with your own names.
# A server cannot count requests that never reach it or never finish, nor the time spent in a queue before it, so use your load balancer’s metrics if you can.
# To check the file: promtool check rules error-budget.rules.yml
groups:
  - name: error-budget
    rules:
      - record: job:http_requests_slow:rate1h
        expr: |
          sum by (job) (rate(http_request_duration_seconds_count{code!~"5.."}[1h]))
            -
          sum by (job) (rate(http_request_duration_seconds_bucket{code!~"5..",le=~"1([.]0)?"}[1h]))
      - record: job:http_request_errors:ratio_rate1h
        expr: |
          sum by (job) (rate(http_requests_total{code=~"5.."}[1h]) or job:http_requests_slow:rate1h)
            /
          sum by (job) (rate(http_requests_total[1h]))
      - record: job:http_requests:present
        expr: group by (job) (http_requests_total)
      # Without servers nothing is counted, so no error ratio rises. A retired job needs a silence for a day.
      - record: job:servers:all_down
        expr: |
          group by (job) (max_over_time(job:http_requests:present[1d]))
          unless on (job) job:http_requests:present
          unless on (job) (max_over_time(up[2m]) == 1)
      - alert: ErrorBudgetBurn
        expr: |
          # The threshold of 0.72 % is 14.4 times the allowed 0.05 %. At this pace, 2 % of a month’s allowed errors are gone in an hour.
          (
            job:http_request_errors:ratio_rate1h > 14.4 * 0.0005
            and
            job:http_request_errors:ratio_rate1h * sum by (job) (increase(http_requests_total[1h])) > 1.5
          )
          or
          # This holds for 5 more minutes, so that servers that come back failing do not page again.
          max_over_time(job:servers:all_down[5m])
        labels:
          severity: page
        annotations:
          summary: "{{ $labels.job }} is burning its error budget fast, or has no server up"
      - alert: LatencyBucketMissing
        expr: |
          job:http_requests:present unless on (job) http_request_duration_seconds_bucket{le=~"1([.]0)?"}
        for: 15m
        labels:
          severity: ticket
        annotations:
          summary: "{{ $labels.job }} has no latency bucket at 1 s, so slow requests are not counted"
