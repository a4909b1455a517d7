import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { promtool } from '../../engine/host/telemetry/promtool.fixture'

test('promtool accepts the manual’s scrape configuration and every alerting rule', () => {
  const manual = readFileSync(new URL('../../docs/monitoring.md', import.meta.url), 'utf8')
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-prometheus-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  // The paragraph before each block names its file.
  const blocks = [...manual.matchAll(/`([\w-]+\.yml)`.*\n\n```yaml\n([^`]+)```/g)]
  expect(blocks).toHaveLength(manual.split('```yaml').length - 1)
  for (const [, name = '', text = ''] of blocks) writeFileSync(path.join(folder, name), text)
  writeFileSync(path.join(folder, 'phat-token'), 'a token')

  const accepted = { status: 0, output: expect.stringContaining(`SUCCESS: ${manual.match(/- alert: /g)?.length} rules found`) }
  expect(promtool(['check', 'config', path.join(folder, 'prometheus.yml')])).toEqual(accepted)
  expect(promtool(['check', 'rules', '--lint-fatal', path.join(folder, 'phat-alerts.yml')])).toEqual(accepted)
})
