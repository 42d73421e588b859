disable_update_check        = true
disable_anonymous_signature = true

client {
  cpu_total_compute = 2000

  # The lists keep Nomad from asking for a cloud's metadata, for Vault and for Docker.
  options = {
    "fingerprint.allowlist" = "arch,consul,cpu,host,memory,network,nomad,signal,storage"
    "fingerprint.denylist"  = "env_aws,env_azure,env_digitalocean,env_gce,vault"
    "driver.allowlist"      = "raw_exec"
  }
}
