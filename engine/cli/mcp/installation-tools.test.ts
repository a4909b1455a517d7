import { expect, test } from 'vitest'
import { registerInstallationTools } from './installation-tools'

const finding = { cause: 'engine_down', card: 'engine' }

test.each([
  ['its findings', async () => ({ id: '0x01', findings: [finding] }), { findings: [expect.objectContaining({ cause: finding.cause })] }],
  ['that nothing is wrong', async () => ({ findings: [] }), { findings: [] }],
  ['why it could not be read', () => Promise.reject(new Error('Not found')), { findingsError: 'Not found' }],
])('for a deployment without a failed run, explain_run reports %s', async (_, getDeployment, expected) => {
  const tools = new Map()
  const client = { getDeployment, listRuns: async () => ({ runs: [] }) }
  registerInstallationTools({ registerTool: (name, _, handler) => tools.set(name, handler) }, { client, url: 'https://phat.invalid' })
  const { content } = await tools.get('explain_run')({ deployment: '0x01' })
  expect(JSON.parse(content[0].text)).toEqual({ ...expected, message: expect.stringContaining('No stored run') })
})

test.each([
  [{ canRetry: true }, 'phat deployments retry 0x01 --item 2 --key-file KEY'],
  [{ canRetry: false }, undefined],
  [{ canRetry: true, slot: 0 }, undefined],
  [{ canRetry: true, runId: '0x03' }, undefined],
])('for a refused event with the item %j, explain_run names the command %s', async (item, command) => {
  const tools = new Map()
  const run = { id: '0x02', number: 2, deploymentId: '0x01', observations: [], events: [], settlements: [], effects: [] }
  const client = { getRun: async () => run, listOpenItems: async () => ({ items: [{ runId: run.id, slot: -1, ...item }] }) }
  registerInstallationTools({ registerTool: (name, _, handler) => tools.set(name, handler) }, { client, url: 'https://phat.invalid' })
  const { content } = await tools.get('explain_run')({ run: run.id })
  expect(JSON.parse(content[0].text).retry?.command).toBe(command)
})
