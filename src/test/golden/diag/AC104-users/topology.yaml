format: 1
cluster: { name: C, server_version: "2.12.15" }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem }, client: *tls }
sites:
  - { name: a, servers: [{ name: a_1, host: a1 }] }
  - { name: b, servers: [{ name: b_1, host: b1 }] }
  - { name: c, servers: [{ name: c_1, host: c1 }] }
accounts:
  - name: SYS
    system: true
    users:
      - { password: { env: SYS_PASSWORD } }
      - { user: nobody }
      - { user: both, nkey: UDXU4RCSJNZOIQHZNWXHXORDPRTGNJAHAHFRGZNEEJCPQTT2M7NLCNF4 }
      - nkey: UAXSZVL2K75PQZ2NQTOXGWPVDPOWSBTR63PLA42VQ4CWNIZYQHLB7G22
        password: { env: SYS_PASSWORD }
      - nkey: UAXSZVL2K75PQZ2NQTOXGWPVDPOWSBTR63PLA42VQ4CWNIZYQHLB7G23
