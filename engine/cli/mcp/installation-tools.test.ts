import { expect, test } from 'vitest'
import { registerInstallationTools } from './installation-tools'

const finding = { cause: 'engine_down', card: 'engine' }

test.each([
  ['its findings', async () => ({ id: '0x01', findings: [finding] }), { findings: [expect.objectContaining({ cause: finding.cause })] }],
  ['that nothing is wrong', async () => ({ findings: [] }), { findings: [] }],
  ['nothing if the server is too old to know', async () => ({}), {}],
  ['why it could not be read', () => Promise.reject(new Error('Not found')), { findingsError: 'Not found' }],
])('for a deployment without a failed run, explain_run reports %s', async (_, getDeployment, expected) => {
  const tools = new Map()
  const client = { getDeployment, listRuns: async () => ({ runs: [] }) }
  registerInstallationTools({ registerTool: (name, _, handler) => tools.set(name, handler) }, { client, url: 'https://phat.invalid' })
  const { content } = await tools.get('explain_run')({ deployment: '0x01' })
  expect(JSON.parse(content[0].text)).toEqual({ ...expected, message: expect.stringContaining('No stored run') })
})
