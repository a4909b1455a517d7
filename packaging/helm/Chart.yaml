apiVersion: v2
name: phat-bricks
description: The Phat Bricks web app and engines, on your own Postgres and chain.
type: application
version: 0.7.0
appVersion: 0.7.0
# The web pod’s preStop hook uses the sleep action.
kubeVersion: ">=1.30.0-0"
