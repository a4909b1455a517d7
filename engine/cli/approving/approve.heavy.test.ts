import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { privateKeyToAccount } from 'viem/accounts'
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { serveInstallation } from '@/app/_server/testing/installed.fixture'
import { openNodeHub } from '../../host/node/installation.fixture'
import { feedGraph, type Installation, untilEnded } from '../../runtime/testing/installation.fixture'
import { seededKey } from '../../runtime/testing/seed.fixture'
import { serveApi } from '../deploying/api.fixture'
import { readKey } from '../deploying/read-key'
import { main } from '../main'

const WITHIN_MS = 120_000
const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-approve-'))
const ledger = privateKeyToAccount(seededKey('account'))
let installation: Installation
let api: Awaited<ReturnType<typeof serveApi>>
let [ada, bob] = []
let printed: string[]

function save(name: string, content: unknown): string {
  writeFileSync(path.join(folder, name), typeof content === 'string' ? content : JSON.stringify(content), { mode: 0o600 })
  return path.join(folder, name)
}

async function createKey(name: string, type = 'sr25519') {
  const file = save(name, seededKey('owner').slice(2))
  return { ...(await readKey({ 'key-file': file, 'key-type': type })), args: ['--key-file', file, '--key-type', type] }
}

beforeAll(async () => {
  installation = await serveInstallation()
  api = await serveApi((_, reply) => reply())
  ;[ada, bob] = await Promise.all([createKey('ada'), createKey('bob', 'ethereum')])
})
afterAll(async () => {
  api.close()
  await installation.close()
  rmSync(folder, { recursive: true })
})
beforeEach(() => {
  vi.stubEnv('PHAT_URL', api.url)
  for (const level of ['log', 'error'] as const) vi.spyOn(console, level).mockImplementation((line) => printed?.push(line))
})

async function phat(...args: string[]) {
  printed = []
  const code = await main(args)
  const json = args.includes('--json') && printed.findLast((line) => line.startsWith('{"ok"'))
  return { code, text: printed.join('\n'), ...(json && JSON.parse(json)) }
}

const twoOfThree = () => [...[ada, bob, ledger].flatMap(({ address }) => ['--approver', address]), '--approvals', '2']
const hashOf = async (link: string) => (await phat('approve', link, '--json')).hash
const approve = async (link: string, key, hash?: string) =>
  phat('approve', link, ...key.args, '--yes', hash ?? (await hashOf(link)), '--json')

async function approveFully(link: string) {
  expect(await approve(link, ada)).toMatchObject({ code: 0, status: 'pending' })
  return approve(link, bob)
}

test('approvers decide on a version, a resume, a new owner and their own removal', { timeout: 300_000 }, async () => {
  const [owner, heir] = await Promise.all([createKey('owner'), createKey('heir')])
  const graph = feedGraph(installation.source.origin)
  const deploy = (key, ...args: string[]) => phat('deploy', save('feed.json', graph), ...key.args, '--json', ...args)
  const { id } = (await deploy(owner, '--committee', '4', '--confidence', '5')).deployment
  const act = (action: string, key) => phat('deployments', action, id, ...key.args, '--json')
  expect(await deploy(owner, '--approver', owner.address, '--approvals', '1', '--dry-run')).toMatchObject({ fault: { code: 'act_unfit' } })
  expect(await deploy(owner, ...twoOfThree())).toMatchObject({ code: 0, action: 'upgrade' })
  expect(await deploy(owner)).toMatchObject({ code: 0, action: 'none' })

  graph.nodes = graph.nodes.map((node) => (node.id === 'select' ? { ...node, config: { ...node.config, path: '$.last' } } : node))
  const proposed = await deploy(owner)
  expect(proposed).toMatchObject({ code: 4, ok: false, action: 'propose', changed: false, deployment: { version: 2 } })
  const link = proposed.proposal.url
  expect(proposed.text).toContain(`phat approve ${link} --key-file KEY`)
  expect((await deploy(owner)).proposal).toEqual(proposed.proposal)
  expect(await act('proposals', owner)).toMatchObject({ approvers: { threshold: 2 }, proposals: [proposed.proposal] })
  expect((await phat('approve', link)).text).toMatch(/~ bricks.select.config.path: "\$.price" → "\$.last"\n[\s\S]*cannot verify/)
  expect(await phat('approve', link, ...ada.args)).toMatchObject({ code: 2, text: expect.stringContaining('add --yes') })
  expect(await phat('approve', link, '--require-nodes', '--json')).toMatchObject({ code: 3, fault: { code: 'version_unchecked' } })
  expect(await approve(link, owner)).toMatchObject({ code: 3, fault: { code: 'approval_invalid' } })
  expect(await approve(link, ada)).toMatchObject({ code: 0, status: 'pending', approvals: [ada.address] })
  const signature = await ledger.signMessage({ message: (await phat('approve', link, '--text')).text })
  const signed = await phat('approve', link, '--key', ledger.address, '--signature', signature, '--yes', await hashOf(link), '--json')
  expect(signed).toMatchObject({ code: 0, status: 'applied' })
  expect(await deploy(owner)).toMatchObject({ code: 0, action: 'none', deployment: { version: 3 } })

  const closing = (await act('close', owner)).proposal.url
  const hash = await hashOf(closing)
  expect(await approve(closing, ada, await hashOf(link))).toMatchObject({ code: 3, fault: { code: 'proposal_invalid' } })
  expect(await phat('approve', closing, '--json')).toMatchObject({ approvals: [], text: expect.stringContaining(`--yes: ${hash}`) })
  expect(await phat('deployments', 'withdraw', closing, ...owner.args)).toMatchObject({ code: 0 })
  expect(await approve(closing, ada, hash)).toMatchObject({ code: 3, fault: { code: 'proposal_ended' } })
  expect(await act('pause', owner)).toMatchObject({ code: 0, changed: true })

  const replacement = await act('replace-owner', heir)
  expect(replacement).toMatchObject({ code: 4, text: expect.stringContaining('does not move') })
  expect(await approveFully(replacement.proposal.url)).toMatchObject({ status: 'applied', differences: [{ path: ['owner'] }] })
  expect(await act('resume', owner)).toMatchObject({ code: 3, fault: { code: 'act_foreign' } })
  expect(await approveFully((await act('resume', heir)).proposal.url)).toMatchObject({ status: 'applied' })
  expect(await approveFully((await deploy(heir, '--approver', 'none')).proposal.url)).toMatchObject({
    status: 'applied',
    warnings: [expect.stringContaining('approvers are removed')],
  })
  expect(await act('close', heir)).toMatchObject({ code: 0, changed: true })
})

test('a new owner takes a deployment over by file, and recovers it with the approvers', { timeout: 400_000 }, async () => {
  const [owner, heir] = await Promise.all([createKey('first'), createKey('second')])
  const hub = await openNodeHub(installation)
  onTestFinished(() => hub.close())
  const node = await hub.add('Node', { owners: [owner.owner, heir.owner] })
  await node.start()
  const file = save('on-node.json', feedGraph(installation.source.origin))
  const deploy = () => phat('deploy', file, ...owner.args, '--operator', `Node=${node.address}`, ...twoOfThree(), '--json')
  await expect.poll(deploy, { timeout: WITHIN_MS, interval: 1_000 }).toMatchObject({ code: 0 })
  const { id } = (await deploy()).deployment
  async function run(key) {
    const { proposal } = await phat('deployments', 'run', id, ...key.args, '--json')
    const { result, checks } = await approveFully(proposal.url)
    expect(checks.version, checks.version.detail).toMatchObject({ status: 'confirmed' })
    expect((await untilEnded(installation.engine, result.runId, WITHIN_MS)).run).toMatchObject({ status: 'settled' })
    return result.runId
  }
  const evidence = save('evidence.json', await installation.engine.getEvidence(await run(owner)))

  const out = path.join(folder, 'replacement.json')
  const draft = () => phat('deployments', 'replace-owner', id, ...heir.args, '--from', evidence, '--out', out, '--json')
  expect(await draft()).toMatchObject({ code: 4, file: out })
  expect(await approveFully(out)).toMatchObject({ code: 0, status: 'approved' })
  expect(await draft()).toMatchObject({ code: 3, fault: { code: 'no_file' } })
  expect(await node.command(['tell', out])).toMatchObject({ code: 0, output: expect.stringContaining('Recorded upgrade') })

  const recover = () => phat('recover', id, ...heir.args, '--json')
  const { code, results } = await recover()
  expect([code, results]).toMatchObject([4, [{ outcome: 'proposed' }]])
  expect((await recover()).results).toEqual(results)
  expect(await approveFully(results[0].proposal.url)).toMatchObject({ code: 0, status: 'approved' })
  const recovered = await recover()
  expect(recovered).toMatchObject({ code: 0, results: [{ outcome: 'recovered' }] })

  // A second replacement must keep the transfer valid, which no evidence holds.
  const [last, again] = [await createKey('third'), path.join(folder, 'again.json')]
  await node.command(['allow', last.address])
  const kept = [
    '--from',
    save('later.json', await installation.engine.getEvidence(await run(heir))),
    '--keep',
    save('kept.json', recovered),
  ]
  expect(await phat('deployments', 'replace-owner', id, ...last.args, ...kept, '--out', again)).toMatchObject({ code: 4 })
  await approveFully(again)
  expect(await node.command(['tell', again])).toMatchObject({ code: 0 })
  expect(await phat('recover', id, ...last.args, '--json')).toMatchObject({ code: 4, results: [{ outcome: 'proposed' }] })
})
