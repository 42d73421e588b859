# Three agents that keep nothing on disk.
kind: Deployment
