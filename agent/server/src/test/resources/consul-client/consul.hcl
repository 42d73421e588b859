# A client of Consul, as it is commonly set up.
datacenter  = "east"
data_dir    = "/opt/consul"
encrypt     = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="
log_level   = "ERROR"
server      = false
bind_addr   = "127.0.74.5"
client_addr = "127.0.74.5"
retry_join  = ["127.0.74.6", "127.0.74.7"]

enable_local_script_checks = true

ports {
  serf_lan = 8301
  dns      = 8653
  grpc     = 8502
  https    = -1
}

node_meta {
  rack = "a1"
}

ui_config { enabled = false }
acl = { enabled = false, default_policy = "deny" }
