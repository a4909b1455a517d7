import { spawnSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { serveInstallation } from '@/app/_server/testing/installed.fixture'
import { bricks } from '../../../bricks'
import { serveCollateral, serveGuestAgent } from '../../adapters/intel/services.fixture'
import { createTestVendor, TEST_POLICY } from '../../adapters/intel/test-vendor.fixture'
import { trustRoot } from '../../adapters/intel/trust-root.fixture'
import { createStore } from '../../adapters/prisma/store'
import { QUOTES_NOT_CHECKED } from '../../analysis/dry-run/verify/quotes'
import { verifyEvidence } from '../../analysis/dry-run/verify-evidence'
import { LOCAL_CHAIN } from '../../host/node/chains'
import { openNodeHub } from '../../host/node/installation.fixture'
import { loadCachingVerifier } from '../../host/start/load-verifier'
import { EXPERIMENTAL_NOTE } from '../../protocol/enclave/check-enclave'
import type { EvidenceEnclave } from '../../protocol/enclave/claim'
import { sealEvidence } from '../../protocol/record/evidence'
import { loadContent } from '../../runtime/publishing/load-content'
import { feedGraph, untilEnded } from '../../runtime/testing/installation.fixture'
import { seededKey } from '../../runtime/testing/seed.fixture'
import { verifyRun } from '../../sdk/run/verify'
import { catalogueOf } from '../../workflow/compile/resolve'
import { serveApi } from '../deploying/api.fixture'
import { readKey } from '../deploying/read-key'
import { main } from '../main'

const KEY = `exchange-${randomBytes(12).toString('hex')}`
const WAIT = { timeout: 120_000 }
// A node in an enclave reaches no private host, so the source is the demo market.
const SOURCE = 'https://market.demo.invalid/coinbase/products/ETH-USD/ticker?key={secret:API_KEY}'

test('four nodes behind a guest agent settle a run with a sealed key, and its evidence verifies with its quotes', {
  timeout: 600_000,
}, async () => {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-enclaves-'))
  function save(name: string, content: unknown): string {
    writeFileSync(path.join(folder, name), typeof content === 'string' ? content : JSON.stringify(content), { mode: 0o600 })
    return path.join(folder, name)
  }
  // The test’s process trusts the vendor. The product has no way to do that.
  const vendor = createTestVendor(Date.now())
  const library = trustRoot(vendor.root)
  const socket = path.join(folder, 'agent.sock')
  const [agent, service] = await Promise.all([serveGuestAgent(socket, vendor.quote), serveCollateral(() => vendor.collateral)])
  vi.stubEnv('PHAT_COLLATERAL_URL', service.origin)
  vi.stubEnv('PHAT_SECRET_API_KEY', KEY)
  const installation = await serveInstallation({ isRunning: false })
  const { engine, settings, anvil } = installation
  let swapped: unknown
  const api = await serveApi(async (operation, reply) => {
    const response = await reply()
    // The signed sealing keys are hidden, so the secret can only be sealed to the keys inside the quotes.
    if (operation === 'listNodeOperators') return Response.json({ operators: [], pool: null })
    if (swapped && operation === 'getProposal')
      return Response.json({ ...(await response.json()), enclaves: { [nodes[1]?.address ?? '']: swapped } })
    return swapped && operation === 'readOperator' ? Response.json({ ...(await response.json()), enclave: swapped }) : response
  })
  const store = createStore(settings.databaseUrl, { connections: 1 })
  const hub = await openNodeHub(installation)
  onTestFinished(async () => {
    api.close()
    await Promise.all([hub.close(), store.close()]).finally(() => Promise.all([installation.close(), agent.close(), service.close()]))
    rmSync(folder, { recursive: true })
  })

  const keyFile = save('owner.key', seededKey('owner').slice(2))
  const { owner } = await readKey({ 'key-file': keyFile })
  const config = save('config.json', { at: hub.origin, rpc: { [LOCAL_CHAIN]: [anvil.url] }, policy: { owners: [owner] } })
  const nodes = await Promise.all(['A', 'B', 'C', 'D'].map((name) => hub.add(name, { owners: [], allow: [] })))
  await Promise.all(nodes.map((node) => node.start({ flags: ['--enclave', socket, '--config', config] })))
  const claims = () => Promise.all(nodes.map(async ({ address }) => (await engine.readOperator(address)).enclave))
  await expect.poll(claims, WAIT).not.toContain(undefined)
  settings.collateralUrl = service.origin
  await engine.start()

  const printed: string[] = []
  for (const level of ['log', 'error'] as const) vi.spyOn(console, level).mockImplementation((line) => printed.push(String(line)))
  async function phat(...args: string[]) {
    await main([...args, '--url', api.url, '--key-file', keyFile, '--json'])
    return JSON.parse(printed.findLast((line) => line.startsWith('{"ok"')) ?? '')
  }
  const plain = feedGraph('')
  const workflow = save('feed.json', {
    ...plain,
    nodes: plain.nodes.map((one) => (one.id === 'fetch' ? { ...one, config: { url: SOURCE } } : one)),
  })
  const deploy = (...args: string[]) => phat('deploy', workflow, ...args)
  const terms = [
    ...['--seal', 'API_KEY', '--approver', 'none'],
    ...nodes.flatMap(({ name, address }) => ['--operator', `${name}=${address}`]),
    '--controller',
    `${LOCAL_CHAIN}=0x${'11'.repeat(20)}`,
  ]
  const policy = ['--enclave', save('policy.json', TEST_POLICY)]
  const otherProgram = ['--enclave', save('other.json', { ...TEST_POLICY, programs: TEST_POLICY.systems })]
  expect((await deploy(...terms, ...otherProgram)).fault).toMatchObject({
    code: 'enclave_program',
    message: expect.stringContaining('4 of 4'),
  })
  const { deployment } = await deploy(...terms, ...policy)
  const { run } = await untilEnded(engine, (await phat('deployments', 'run', deployment.id)).runId, WAIT.timeout)
  expect(run).toMatchObject({ status: 'settled' })

  await expect.poll(() => store.dueEnclaveClaims(Number.MAX_SAFE_INTEGER, 1), WAIT).toEqual([])
  const evidence = await engine.getEvidence(run.id)
  const { enclaves = [], ...withoutQuotes } = evidence
  const file = save('evidence.json', evidence)
  expect(JSON.stringify(evidence)).toContain('{secret:API_KEY}')
  expect(JSON.stringify([evidence, printed, nodes.map((node) => node.log())])).not.toContain(KEY)
  expect(await main(['verify', file])).toBe(0)
  expect(printed).toContainEqual(
    expect.stringMatching(/^ok .*enclave policy: (\d) of the \1 .*Program 0xabab.* UpToDate .* the key of \w, \w, \w/),
  )
  const inBrowser = await verifyEvidence(evidence, catalogueOf(bricks))
  expect([inBrowser.checks.some(({ id }) => id === 'quotes'), inBrowser.signers?.limits[0]]).toEqual([false, QUOTES_NOT_CHECKED])
  const built = spawnSync(process.execPath, ['phat.mjs', 'verify', file], { encoding: 'utf8' })
  expect(built).toMatchObject({ status: 1, stdout: expect.stringMatching(/DIFF .*enclave_quote/) })

  const refusalOf = async (changed: typeof withoutQuotes) => (await verifyRun(sealEvidence(changed))).checks.find(({ ok }) => !ok)?.detail
  const withChanged = (isChanged: (operator: string) => boolean, change: Partial<EvidenceEnclave>) => ({
    ...evidence,
    enclaves: enclaves.map((one) => (isChanged(one.operator) ? { ...one, ...change } : one)),
  })
  const withAll = (change: Partial<EvidenceEnclave>) => withChanged(() => true, change)
  expect(await refusalOf(withoutQuotes)).toContain('must list exactly the operators')
  expect(await refusalOf(withAll({ claim: enclaves[1]?.claim ?? null }))).toContain('enclave_key')
  expect(await refusalOf(withAll({ claim: null }))).toContain('enclave_missing')
  expect(await refusalOf(withAll({ collateral: null }))).toContain('had not been able to fetch Intel’s collateral')
  const publish = (changed: typeof evidence) =>
    loadContent(
      { store, collectEvidence: async () => changed, loadQuoteVerifier: loadCachingVerifier },
      { kind: 'evidence', subject: run.id, deploymentId: deployment.id, version: 1 },
    )
  await expect(publish(withAll({ collateral: null }))).rejects.toMatchObject({ code: 'enclave_quorum', retry: true })
  await expect(publish(withAll({ claim: enclaves[1]?.claim ?? null }))).rejects.toMatchObject({ code: 'enclave_quorum' })
  const signsAll = (operator: string) => evidence.attestations.filter(({ worker }) => worker === operator).length > evidence.reports.length
  const quorum: string[] = enclaves
    .map(({ operator }) => operator)
    .filter(signsAll)
    .slice(0, 3)
  const onlyQuorum = withChanged((operator) => !quorum.includes(operator), { claim: null, collateral: null })
  expect([await refusalOf(onlyQuorum), (await publish(onlyQuorum)).content.kind]).toEqual([undefined, 'evidence'])

  await deploy(...terms)
  expect(printed.slice(-3).join()).toContain('--seal needs --enclave FILE')

  // A dry run checks all operators again, with the policy that the running version has.
  expect(await deploy('--dry-run')).toMatchObject({ ok: true, action: 'none' })
  swapped = (await claims())[0]
  expect((await deploy('--dry-run')).fault).toMatchObject({ code: 'enclave_key', message: expect.stringContaining('3 of 4') })
  swapped = undefined
  // Intel now rates every machine as outdated.
  const verify = library.getMockImplementation()
  library.mockImplementation((...args) => ({ ...verify(...args), status: 'OutOfDate' }))
  expect((await deploy('--dry-run', ...policy)).fault).toMatchObject({
    code: 'enclave_outdated',
    remedy: expect.stringMatching(/^Keep the old nodes running.*all outdated operators in one version/),
  })
  expect(await verifyRun(evidence)).toMatchObject({
    ok: true,
    caveats: expect.arrayContaining([EXPERIMENTAL_NOTE]),
    checks: expect.arrayContaining([expect.objectContaining({ detail: expect.stringContaining('NOT up to date') })]),
  })
  expect((await deploy('--dry-run', '--enclave', 'off')).changes).toContainEqual(
    expect.objectContaining({ subject: 'enclaves', after: null }),
  )
  library.mockImplementation(verify)

  const otherKey = save('other.key', seededKey('owner').slice(2))
  await main(['deployments', 'replace-owner', deployment.id, '--key-file', otherKey, '--from', file, '--out', `${file}.out`, '--json'])
  expect(printed.slice(-3).join()).toContain('nobody can run “phat node tell”')

  // An approver has no token, and checks the proposed policy instead of the running one.
  await deploy('--approver', (await readKey({ 'key-file': otherKey })).address, '--approvals', '1')
  const wider = save('wider.json', { ...TEST_POLICY, programs: [...TEST_POLICY.programs, ...TEST_POLICY.systems] })
  const { proposal } = await deploy('--enclave', wider)
  async function review() {
    await main(['approve', `${api.url}${new URL(proposal.url).pathname}`])
    return printed.slice(-2).join()
  }
  expect(await review()).toMatch(/quotes, verified on this machine:\n {2}Program 0xabab/)
  swapped = (await claims())[0]
  expect(await review()).toMatch(/WARNING: The proposed operators are NOT shown.* B \(0x\w+\), enclave_key/)
})
