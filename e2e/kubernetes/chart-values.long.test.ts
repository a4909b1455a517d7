import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import packageJson from '../../package.json'
import { findTool } from '../../scripts/test-tools.mjs'

const CHART = path.resolve(import.meta.dirname, '../../packaging/helm')

const helm = (...args: string[]) => execFileSync(findTool('helm'), args, { encoding: 'utf8', stdio: 'pipe' })
const render = (values: string) => helm('template', 'phat', CHART, '--set', 'image.repository=phat-bricks', '--set', values)

test('the chart passes the linter, and has the product’s version', () => {
  helm('lint', '--strict', CHART, '--set', 'image.repository=phat-bricks')
  expect(readFileSync(path.join(CHART, 'Chart.yaml'), 'utf8')).toContain(`appVersion: ${packageJson.version}\n`)
})

test.each([
  ['image.repository=', 'Set image.repository'],
  ['autoscaling.enabled=true', 'database connections, but database.maxConnections is 200. It counts 5 engine pods'],
  ['engine.threads=64', 'database.maxConnections is 200'],
  ['autoscaling.enabled=true,autoscaling.minReplicas=2,autoscaling.maxReplicas=1', 'minReplicas is greater'],
  ['engine.replica=2', "'replica' not allowed"],
  ['engine.threads=0', '/engine/threads'],
  ['basePath=phat/', '/basePath'],
  ['temporal.address=http://temporal:7233', '/temporal/address'],
  ['ingress.enabled=true', 'Set ingress.host'],
  ['env.PHAT_THREADS=8', 'Set engine.threads instead'],
  ['engine.extraEnv[0].name=PHAT_THREADS', 'Set engine.threads instead'],
  ['env.PHAT_RELAYER_KEY=0x01', 'Put it in the Secret phat instead'],
])('%s is rejected', (values, message) => {
  expect(() => render(values)).toThrow(message)
})

test('without surge, one engine and one web pod fit Postgres’s default of 100 connections', () => {
  expect(() => render('database.maxConnections=100,engine.maxSurge=0,web.maxSurge=0')).not.toThrow()
})

test.each([
  ['engine.replicas=1', 2 * 29 + 2 * 56 + 2],
  ['engine.threads=4,database.chains=2', 2 * 35 + 2 * 56 + 2],
  ['temporal.address=temporal:7233', 2 * 29 + 2 * 56 + 2],
  ['autoscaling.enabled=true,database.maxConnections=300', 5 * 29 + 2 * 56 + 2],
])('with %s, the migration job checks for %i connections', (values, connections) => {
  expect(render(values)).toContain(`--connections, "${connections}"`)
})

test('only the readiness probes depend on Postgres and Temporal', () => {
  const probes = [...render('basePath=/phat').matchAll(/(\w+)Probe:\s+httpGet: \{ path: (\S+),/g)].map(
    ([, kind, route]) => `${kind} ${route}`,
  )
  expect(probes).toEqual(
    ['', '/phat'].flatMap((base) => [`startup ${base}/healthz`, `liveness ${base}/healthz`, `readiness ${base}/readyz`]),
  )
})

test('Temporal is configured only if it has an address', () => {
  expect(render('temporal.namespace=oracles')).not.toContain('TEMPORAL')
  expect(render('temporal.address=temporal:7233')).toContain('{"name":"TEMPORAL_ADDRESS","value":"temporal:7233"}')
})

test('a large number in a values file keeps its digits', () => {
  const args = ['--set', 'image.repository=phat-bricks', '--set-json', 'env={"PHAT_OWNER_RUNS":10000000}']
  expect(helm('template', 'phat', CHART, ...args)).toContain('{"name":"PHAT_OWNER_RUNS","value":"10000000"}')
})
