import { setTimeout as sleep } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { startLoopback } from '../adapters/http/loopback.fixture'
import { deployGraph, feedGraph, openInstallation, pressRun, untilEnded } from '../runtime/testing/installation.fixture'

test('runs that would ask a slow source far more often than is allowed wait their turn, and none blames the source', {
  timeout: 240_000,
}, async () => {
  const source = await startLoopback(async (_, response) => {
    await sleep(1_000)
    response.writeHead(200, { 'content-type': 'application/json' }).end('{"price":"1999.25"}')
  })
  const installation = await openInstallation({ allow: [source.host], requestsPerHost: 60 })
  onTestFinished(async () => void (await Promise.all([installation.close(), source.close()])))
  const { engine } = installation
  await engine.start()
  const deployment = await deployGraph(installation, feedGraph(source.origin), 4)
  await untilEnded(engine, await pressRun(installation, deployment))
  for (const id of await Promise.all(Array.from({ length: 250 }, () => pressRun(installation, deployment)))) {
    const { run } = await untilEnded(engine, id, 180_000)
    expect(run.status, run.reason).toBe('settled')
  }
})
