variable "folder" {
  description = "Where the job and the test exchange files"
}

job "shop" {
  group "shop" {
    network {
      # The agent stands in for the job's web server.
      port "web" { static = 7474 }
    }

    service {
      name = "shop"
      port = "web"
      tags = ["v1"]

      check {
        name     = "page"
        type     = "http"
        path     = "/livez"
        interval = "1s"
        timeout  = "10s"
      }

      check {
        name     = "port"
        type     = "tcp"
        interval = "1s"
        timeout  = "10s"
      }

      # Nomad runs the script, and reports its result to a TTL check.
      check {
        name     = "script"
        type     = "script"
        task     = "render"
        command  = "/bin/sh"
        args     = ["-c", "test ! -e ${var.folder}/sick || exit 2"]
        interval = "1s"
        timeout  = "10s"
      }
    }

    task "render" {
      driver = "raw_exec"

      config {
        command = "/bin/sh"
        args    = ["-c", "ln -s $NOMAD_TASK_DIR/page ${var.folder}/page && exec sleep 900"]
      }

      template {
        data        = "{{ key \"color\" }}{{ range service \"shop\" }} {{ .Address }}:{{ .Port }}{{ end }}"
        destination = "local/page"
        change_mode = "noop"

        wait {
          min = "100ms"
          max = "1s"
        }
      }
    }
  }
}
