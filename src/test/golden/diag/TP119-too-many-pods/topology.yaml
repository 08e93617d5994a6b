format: 1
cluster: { name: C, server_version: 2.12.15 }
defaults: { sync_interval: always, advertise: true }
tls: { cluster: &tls { cert_file: c.pem, key_file: k.pem, ca_file: ca.pem }, client: *tls }
accounts: [{ name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }]
lifecycle: { kind: kubernetes }
sites:
  - name: east
    servers: [
      { name: east-0 }, { name: east-1 }, { name: east-2 }, { name: east-3 }, { name: east-4 }, { name: east-5 },
      { name: east-6 }, { name: east-7 }, { name: east-8 }, { name: east-9 }, { name: east-10 }, { name: east-11 },
      { name: east-12 }, { name: east-13 }, { name: east-14 }, { name: east-15 }, { name: east-16 }, { name: east-17 },
      { name: east-18 }, { name: east-19 }, { name: east-20 }, { name: east-21 }, { name: east-22 }, { name: east-23 },
      { name: east-24 }, { name: east-25 }, { name: east-26 }, { name: east-27 }, { name: east-28 }, { name: east-29 },
      { name: east-30 }, { name: east-31 }, { name: east-32 }, { name: east-33 }, { name: east-34 }, { name: east-35 },
      { name: east-36 }, { name: east-37 }, { name: east-38 }, { name: east-39 }, { name: east-40 }, { name: east-41 },
      { name: east-42 }, { name: east-43 }, { name: east-44 }, { name: east-45 }, { name: east-46 }, { name: east-47 },
      { name: east-48 }, { name: east-49 }, { name: east-50 }, { name: east-51 }, { name: east-52 }, { name: east-53 },
      { name: east-54 }, { name: east-55 }, { name: east-56 }, { name: east-57 }, { name: east-58 }, { name: east-59 },
      { name: east-60 }, { name: east-61 }, { name: east-62 }, { name: east-63 }, { name: east-64 }, { name: east-65 },
      { name: east-66 }, { name: east-67 }, { name: east-68 }, { name: east-69 }, { name: east-70 }, { name: east-71 },
      { name: east-72 }, { name: east-73 }, { name: east-74 }, { name: east-75 }, { name: east-76 }, { name: east-77 },
      { name: east-78 }, { name: east-79 }, { name: east-80 }, { name: east-81 }, { name: east-82 }, { name: east-83 },
      { name: east-84 }, { name: east-85 }, { name: east-86 }, { name: east-87 }, { name: east-88 }, { name: east-89 },
      ]
