service {
  name = "web"
  port = 8080
  tags = ["v1"]
  meta = { country = "NO" }

  check {
    id  = "alive"
    ttl = "30s"
  }

  check {
    id       = "disk"
    args     = ["sh", "-c", "test -d ${HOME}"]
    interval = "10s"
  }
}

service {
  name = "admin"
  port = 100
}
