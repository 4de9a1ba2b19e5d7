headline: holders
main-variants: [gives-up, retries]

variants:
  gives-up:
    label: [stop on error, 出错就停]
  retries:
    label: [retry, 重试]
  long-outage:
    label: [long outage, 长时间中断]

postponed:
  renewal-fails: 31001ms

keywords:
  - renewal fails once, sometimes does not renew, 偶尔不续期, Can't update lock expiration, network blip, watchdog stops, 续期失败, 网络抖动
  - 看门狗半途而废
  - renewal does not start again, later locks are not renewed, acquired a second time, 再次加锁, 看门狗没有启动
