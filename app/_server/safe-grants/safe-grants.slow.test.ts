import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import {
  type Address,
  concatHex,
  encodeFunctionData,
  erc20Abi,
  type Hex,
  keccak256,
  maxUint256,
  stringToHex,
  toFunctionSelector,
  toHex,
  zeroAddress,
} from 'viem'
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import { checklistSchema, hex32, quoteSchema, type SafeGrant, safeGrantsSchema } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { createStore, type Store } from '@/engine/adapters/prisma/store'
import { signerOf } from '@/engine/adapters/vault/keys'
import { serveApi } from '@/engine/cli/deploying/api.fixture'
import { main } from '@/engine/cli/main'
import { safeCallsAbi } from '@/engine/contracts/abi.gen'
import { ANCHOR_ADDRESS, SAFE_CALLS_ADDRESS } from '@/engine/contracts/addresses.gen'
import { TEST_TOKEN, testSafeAddress } from '@/engine/contracts/sample-addresses'
import { minimalSafeAbi } from '@/engine/contracts/test/receivers.gen'
import type { Graph } from '@/engine/core'
import type { Chain } from '@/engine/interfaces'
import { handoverDigest } from '@/engine/protocol/attest/report-digest'
import { importBatchFile } from '@/engine/protocol/settle/safe-grant/builder.fixture'
import { encodeHandOver, encodeOpen } from '@/engine/protocol/settle/second-generation'
import { signersHash } from '@/engine/protocol/settle/signers'
import { safeExcessCheck } from '@/engine/runtime/health/checks/safe-watch'
import { safeGrantsCheck } from '@/engine/runtime/health/checks/safes'
import { readCommitteeState } from '@/engine/runtime/runs/safe/read-committee'
import { bundleOf, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { openSafe, type TestSafe } from '@/engine/runtime/testing/safe.fixture'
import { secondGeneration, type TestOperator, testOperators } from '@/engine/runtime/testing/second-generation.fixture'
import { seededKey } from '@/engine/runtime/testing/seed.fixture'
import { checkTokenDecimals } from '@/engine/server'
import { depositSettings, graphOf, manualCallsGraph, payListGraph, payListSettings } from '@/engine/workflow/compile/safe-calls.fixture'
import { catalogue } from '../catalogue'
import { installation } from '../installation'
import { root, serveTeam } from '../team/team.fixture'
import { checkGrants } from './check-grants'

const CHAIN = 'eip155:31337'

let team: Awaited<ReturnType<typeof serveTeam>>
let api: Awaited<ReturnType<typeof serveApi>>
let keyFile: string
let safe: TestSafe
let store: Store

/** The operations that the command has requested. */
const operations: string[] = []
beforeAll(async () => {
  team = await serveTeam()
  store = createStore(team.settings.databaseUrl, { connections: 1 })
  api = await serveApi((operation, reply) => {
    operations.push(operation)
    return reply()
  })
  keyFile = fileOf('owner.key', seededKey('safe owner').slice(2))
}, 180_000)
beforeEach(async () => {
  vi.stubEnv('PHAT_ACCESS_TOKEN', undefined)
  safe = await openSafe(team.anvil.url)
})
afterAll(async () => {
  await api.close()
  await store.close()
  await team.close()
})

function fileOf(name: string, text: string) {
  writeFileSync(path.join(team.settings.phatDir, name), text, { mode: 0o600 })
  return path.join(team.settings.phatDir, name)
}

async function phat(...args: string[]) {
  const [log, error] = [vi.spyOn(console, 'log').mockClear().mockReturnValue(), vi.spyOn(console, 'error').mockClear().mockReturnValue()]
  const code = await main([...args, '--url', api.url, '--key-file', keyFile])
  return { code, out: log.mock.calls.join('\n'), errors: error.mock.calls.join('\n') }
}

const tryDeploy = (name: string, graph: Graph, ...options: string[]) =>
  phat('deploy', fileOf('graph.json', JSON.stringify(graph)), '--name', name, '--stake', '100', ...options)

async function deploy(...args: Parameters<typeof tryDeploy>) {
  const { code, out, errors } = await tryDeploy(...args)
  expect(code, errors).toBe(0)
  return { id: /deployments\/(0x\w+)/.exec(out)?.[1] ?? '', errors }
}

const addresses = () => ({ safe: safe.address, token: safe.token, vault: safe.vault })
const payList = (changes = {}) => payListGraph(team.source.origin, { ...payListSettings(addresses()), ...changes })
const deposit = (changes = {}) => manualCallsGraph({ ...depositSettings(addresses()), ...changes }, { amount: '5' })
const grantsOf = async (id: string) => safeGrantsSchema.parse(await root.does('getSafeGrants', { params: { id } })).grants
const codesOf = (grants: readonly SafeGrant[]) => grants.flatMap(({ findings }) => findings.map(({ code }) => code))
const kindsOf = (grants: readonly SafeGrant[]) => grants.flatMap(({ files }) => files.map(({ kind }) => kind))
const healthOf = async (id: string) => (await root.does('getDeployment', { params: { id } })).health
const itemOf = async (id: string) =>
  checklistSchema.parse(await root.does('getChecklist', { params: { id } })).items.find((item) => item.id === 'safe')

async function quote(graph: Graph, deployment?: string, operators: readonly TestOperator[] = []) {
  const terms = {
    targets: { pay: [{ chain: CHAIN, contract: 'safe' }] },
    committee: { n: 7, minConfidence: 3 },
    ...secondGeneration(operators),
  }
  return quoteSchema.parse(await root.does('quote', { body: { graph, ...terms, deployment } }))
}

/** Has the Safe execute a file that the command has written, and returns the names of its calls. */
async function execute(id: string, kind: string) {
  const { out, errors } = await phat('deployments', 'safe', id, '--json', '--out', path.join(team.settings.phatDir, 'files'))
  const file = JSON.parse(out || errors).written.find((one: string) => path.basename(one).startsWith(kind))
  const calls = importBatchFile(readFileSync(file, 'utf8'))
  await safe.exec(...calls)
  return calls.map(({ name }) => name)
}

async function deployGranted(name: string, graph: Graph) {
  const { id } = await deploy(name, graph)
  await execute(id, 'setup')
  return id
}

function chainOf() {
  const chain = installation().chains.get(CHAIN)
  if (!chain) throw new Error('The chain is missing.')
  return chain
}

/** Returns what an engine’s scan finds with one check. */
async function scan(id: string, check = safeExcessCheck, chain: Chain = chainOf()) {
  const deps = { store, catalogue, clock: team.clock, chains: new Map([[CHAIN, chain]]), substrateChains: new Map() }
  const running = (await store.deploymentActivity([id])).map((activity) => ({ ...activity, chainIds: [CHAIN] }))
  const [reading] = await check.plan(deps, running, 'full')
  return reading.read([])
}
const tooWide = (...texts: string[]) => texts.map((text) => ({ cause: 'safe_too_wide', headline: expect.stringContaining(text) }))

const jobOf = (name: string) => keccak256(stringToHex(name))
const allow = (job: string, asset: Address, limit: bigint, periodS: number) =>
  safe.callModule(encodeFunctionData({ abi: safeCallsAbi, functionName: 'allow', args: [jobOf(job), asset, limit, periodS] }))
const approve = (spender: Address, amount: bigint) =>
  safe.exec({ to: safe.token, data: encodeFunctionData({ abi: erc20Abi, functionName: 'approve', args: [spender, amount] }) })
const configure = (functionName: 'enableModule' | 'setFallbackHandler', account: Hex) =>
  safe.exec({ to: safe.address, data: encodeFunctionData({ abi: minimalSafeAbi, functionName, args: [account] }) })

test('a deployment is failing until its setup file is executed, and again after its revoke file', async () => {
  const { id, errors } = await deploy('First', payList())
  expect(errors).toMatch(
    /safe_exposure: The Safe module is experimental and unaudited.* holds 10 \w* ?ETH and 1000 of the token.* simulated workers/,
  )
  expect(errors).toMatch(/safe_setup_needed[\s\S]*phat deployments safe 0x/)
  expect(errors).not.toMatch(/no_code|no contract|function_missing|delivery_reverted/)
  expect(await healthOf(id)).toMatchObject({ state: 'failing', problem: { cause: 'safe_not_granted' } })
  expect(await itemOf(id)).toMatchObject({ state: 'open' })
  expect((await phat('deployments', 'safe', id)).code).toBe(1)
  expect((await scan(id, safeGrantsCheck))[0].alertMs, 'its signers get time').toBeGreaterThan(Date.now() + 5 * 60_000)

  expect(await execute(id, 'setup')).toEqual([undefined, 'enableModule', 'allow', 'grant'])
  expect(await grantsOf(id)).toMatchObject([{ state: 'granted', findings: [], files: [{ kind: 'revoke' }] }])
  expect(await healthOf(id)).toMatchObject({ state: 'healthy' })
  expect(await itemOf(id)).toMatchObject({ state: 'done' })
  expect((await phat('deployments', 'safe', id)).code).toBe(0)

  expect(await execute(id, 'revoke')).toEqual(['revoke'])
  expect((await scan(id, safeGrantsCheck))[0]).not.toHaveProperty('alertMs')
  expect(await healthOf(id)).toMatchObject({ problem: { cause: 'safe_not_granted' } })
  expect((await grantsOf(id))[0]?.findings).toMatchObject([{ message: expect.stringContaining('has revoked') }])
  expect(await execute(id, 'setup')).toEqual(['allow', 'grant'])
})

test('anything wider than the workflow needs is a finding, which its file resolves', async () => {
  const id = await deployGranted('Wider', deposit())
  await approve(safe.vault, 1_000_000_000n)
  expect(codesOf(await grantsOf(id))).toEqual([])
  expect(await scan(id)).toEqual([])
  await allow('deposit', safe.token, 1_000_000_000n, 3_600)
  await allow('deposit', zeroAddress, 1n, 0)
  await approve(safe.vault, maxUint256)
  expect(codesOf(await grantsOf(id))).toEqual(['safe_too_wide', 'safe_too_wide', 'safe_too_wide'])
  expect(await scan(id)).toMatchObject(tooWide('token approval'))
  const [wider] = await grantsOf(id)
  expect([wider?.state, wider?.exposure[0]]).toEqual(['needs_review', expect.stringContaining('could take more')])
  expect(await healthOf(id)).toMatchObject({ state: 'failing', problem: { cause: 'safe_allowance_differs' } })
  expect(await itemOf(id)).toMatchObject({ state: 'open' })
  await execute(id, 'setup')
  expect(await execute(id, 'approvals')).toEqual(['approve'])
  const [grant] = await grantsOf(id)
  expect(grant?.findings).toEqual([])

  const forwarder = grant?.forwarder ?? zeroAddress
  await configure('enableModule', forwarder)
  await configure('enableModule', safe.vault)
  await approve(forwarder, 1n)
  expect((await grantsOf(id))[0]?.findings.map(({ message }) => message)).toEqual([
    expect.stringContaining('is an owner or a module'),
    expect.stringContaining(`${safe.vault} is a module`),
    expect.stringContaining(`${forwarder} is approved`),
  ])
  const publicChain = { ...chainOf(), settings: { ...chainOf().settings, local: false } }
  expect(await scan(id, safeExcessCheck, publicChain)).toMatchObject(tooWide('forwarder', 'A contract', 'token approval'))
  const reads = vi.spyOn(publicChain, 'tryCall')
  expect([(await scan(id, safeExcessCheck, publicChain)).length, reads.mock.calls]).toEqual([3, []])
})

test('an approval is found if its spender is one of the job’s tokens too', async () => {
  await approve(safe.vault, maxUint256)
  const calls = [
    { action: 'approve', contract: safe.token, decimals: 6, to: safe.vault, allowance: '1' },
    { action: 'transfer', contract: safe.vault, decimals: 6, allowance: '1' },
  ]
  expect(codesOf((await quote(payList({ calls }))).safeGrants ?? [])).toContain('safe_too_wide')
})

test('a check makes a limited number of reads, which concurrent callers share', async () => {
  const { id } = await deploy('Shared', payList())
  const reads = vi.spyOn(chainOf(), 'tryCall')
  await checkGrants(hex32.parse(id))
  const once = reads.mock.calls.length
  await Promise.all([1, 2, 3].map(() => checkGrants(hex32.parse(id))))
  expect(reads.mock.calls.length).toBeLessThan(4 * once)

  const addressOf = (n: number) => `0x${String(n).padStart(40, '1')}`
  const calls = Array.from({ length: 45 }, (_, n) => ({
    action: 'approve',
    contract: addressOf(100 + n),
    decimals: 6,
    to: addressOf(200 + n),
    allowance: '1',
  }))
  reads.mockClear()
  const [grant] = (await quote(payList({ calls }))).safeGrants ?? []
  expect([grant?.state, grant?.findings[0]?.message]).toEqual(['unknown', expect.stringContaining('too many')])
  expect(reads).not.toHaveBeenCalled()
  reads.mockRestore()
})

test('an upgrade names the order of steps, and its setup file takes away the assets and the jobs that it drops', async () => {
  const id = await deployGranted('Upgraded', payList())
  const coins = { calls: [{ action: 'pay', allowance: '1' }] }
  expect(codesOf((await quote(payList(coins), id)).safeGrants ?? [])).toEqual(
    expect.arrayContaining(['safe_rules_change', 'safe_setup_needed', 'safe_too_wide']),
  )
  await deploy('Upgraded', payList(coins))
  expect(await scan(id)).toMatchObject(tooWide('still allows a token'))
  expect(await healthOf(id)).toMatchObject({ problem: { cause: 'safe_not_granted' } })
  expect(await execute(id, 'setup')).toEqual(['allow', 'allow', 'grant'])
  expect(codesOf(await grantsOf(id))).toEqual([])

  const renamed = payList({ ...coins, job: 'renamed' })
  expect((await quote(renamed, id)).warnings).toContainEqual(expect.objectContaining({ code: 'safe_grant_left', needsConfirmation: true }))
  await deploy('Upgraded', renamed, '--discard-state')
  expect(await grantsOf(id)).toMatchObject([{ job: 'renamed' }, { job: 'payouts', state: 'left' }])
  expect(await scan(id)).toMatchObject(tooWide('still grants a job'))
  expect(await execute(id, 'setup')).toEqual(['revoke', 'allow', 'grant'])
  expect(await grantsOf(id)).toMatchObject([{ job: 'renamed', findings: [] }])
})

test('a closed deployment shows its grant, and then the approval that revoking leaves', async () => {
  const id = await deployGranted('Closed', deposit())
  await approve(safe.vault, 5n)
  expect((await phat('deployments', 'close', id)).errors).toContain('does not revoke')
  expect(codesOf(await grantsOf(id))).toEqual(['safe_grant_left', 'safe_too_wide'])
  await execute(id, 'revoke')
  await execute(id, 'approvals')
  expect(await grantsOf(id)).toEqual([])
})

test('a move stops the old forwarder, whose page then offers no file that would revoke the new one', async () => {
  const old = await deployGranted('Old', payList())
  await safe.callModule(encodeFunctionData({ abi: safeCallsAbi, functionName: 'markDone', args: [jobOf('payouts'), [jobOf('7')]] }))
  const { id, errors } = await deploy('New', payList())
  expect(errors).toMatch(/WARNING safe_job_taken[\s\S]*WARNING safe_job_used: .* 1 id on/)
  await execute(id, 'move')
  expect(await grantsOf(id)).toMatchObject([{ state: 'granted', findings: [] }])
  expect(await healthOf(old)).toMatchObject({ problem: { cause: 'safe_not_granted' } })
  expect(kindsOf(await grantsOf(old))).toEqual(['move'])
  await phat('deployments', 'close', old)
  expect(await grantsOf(old)).toEqual([])
})

test('a wrong Safe, token or target gets no setup file', async () => {
  const id = await deployGranted('Wrong', payList())
  const transfer = { action: 'transfer', contract: safe.token, decimals: 6, allowance: '1000' }
  const check = async (graph: Graph) => {
    const grants = (await quote(graph, id)).safeGrants?.slice(0, 1) ?? []
    expect(kindsOf(grants)).not.toContain('setup')
    return grants[0]?.findings[0]?.message
  }
  expect(await check(payList({ calls: [{ ...transfer, contract: safe.vault }] }))).toContain('is not an ERC-20 token')
  expect(await check(manualCallsGraph(depositSettings({ ...addresses(), vault: `0x${'12'.repeat(20)}` }), { amount: '5' }))).toContain(
    'no contract at',
  )
  for (const address of [safe.vault, `0x${'12'.repeat(20)}`]) expect(await check(payList({ safe: address }))).toContain('is not a Safe')
  await configure('setFallbackHandler', SAFE_CALLS_ADDRESS)
  expect(await check(payList())).toContain('fallback handler')
})

test('wrong decimals stop a deploy and an upgrade, and so does a change that cannot be checked', async () => {
  const scaled = (decimals: number, more = {}) =>
    payList({ calls: [{ action: 'transfer', contract: safe.token, decimals, allowance: '1000' }], ...more })
  const refused = (pattern: RegExp) => ({ code: 3, errors: expect.stringMatching(pattern) })
  expect(await tryDeploy('Scaled', scaled(18))).toMatchObject(refused(/has 6 decimals, .* 10\^12 times too large/))
  const id = await deployGranted('Scaled', scaled(6))
  expect(await tryDeploy('Scaled', scaled(8), '--discard-state')).toMatchObject(refused(/10\^2 times too large/))
  const { tryCall } = chainOf()
  const reads = vi.spyOn(chainOf(), 'tryCall')
  // Only the quote is misled, so the act is signed and sent.
  operations.length = 0
  const isSent = () => operations.includes('upgradeDeployment')
  const DECIMALS = toFunctionSelector('decimals()')
  reads.mockImplementation(async (call) =>
    call.data === DECIMALS && !isSent() ? { ok: true, data: toHex(8, { size: 32 }) } : tryCall(call),
  )
  expect(await tryDeploy('Scaled', scaled(8))).toMatchObject(refused(/Brick “pay”: .*10\^2 times too large/))
  expect(isSent()).toBe(true)

  const check = (next: Graph, running?: Graph) =>
    checkTokenDecimals({ chains: installation().chains, catalogue }, bundleOf(next), running && bundleOf(running))
  await expect(check(scaled(8), scaled(8)), 'a key change keeps its bundle').resolves.toBeUndefined()
  reads.mockRejectedValue(new Fault('chain_unreachable', 'The node is down.', { remedy: 'Wait.' }))
  await expect(check(scaled(8), scaled(6))).rejects.toMatchObject({ code: 'chain_unreachable' })
  await expect(check(scaled(6, { maxItems: 3 }), scaled(6))).resolves.toBeUndefined()
  await expect(check(scaled(6))).resolves.toBeUndefined()

  reads.mockImplementation((call) => tryCall(call.data === DECIMALS ? { ...call, data: '0xffffffff' } : call))
  await expect(check(scaled(8), scaled(6))).rejects.toThrow('does not state its decimals')
  await execute(id, 'revoke')
  expect((await deploy('Scaled', scaled(8))).errors).toContain('WARNING safe_decimals_unknown')
})

test('a list is refused under another job name until that is confirmed, but an unrelated one is not', async () => {
  const listOf = (job: string, amount: string, more = {}) => {
    const rows = JSON.stringify([{ id: 1, to: safe.vault, amount, ...more }])
    return graphOf(
      {
        start: ['manual@1'],
        rows: ['constant@1', { type: 'json', value: rows }],
        pay: ['safe-calls@3', { ...payListSettings(addresses()), job }],
      },
      ['start.run > pay.run', 'rows.value > pay.items'],
    )
  }
  const id = await deployGranted('Suppliers', listOf('Supplier payouts', '120'))
  expect(await grantsOf(id)).toMatchObject([{ paymentId: 'The field “id” of each item' }])
  await untilEnded(team.engine, JSON.parse((await phat('deployments', 'run', id, '--json')).out).runId, 90_000)
  expect((await root.does('listRuns', { query: { deployment: id } })).runs).toMatchObject([
    { result: expect.stringMatching(/^Paid 120 tokens to/), allowances: [{ left: '880', limit: '1000' }] },
  ])
  await phat('deployments', 'close', id)
  for (const [graph, why] of [
    [listOf('Invoices', '120'), 'from the same source'],
    [listOf('Supplier Payouts', '7'), 'almost the same name'],
    [listOf('Invoices', '120', { note: 'exported again' }), 'has already paid 1 of'],
  ] as const)
    expect(await tryDeploy('Again', graph)).toMatchObject({ code: 3, errors: expect.stringMatching(`“Supplier payouts”.*${why}`) })
  expect((await deploy('Salaries', listOf('Salaries', '7'))).errors).not.toContain('Supplier payouts')
  await deploy('Again', listOf('Invoices', '120'), '--discard-state')
})

test('an approver reads what a quorum could take, and what the chain says', async () => {
  await deploy('Approved', payList(), '--approver', `0x${'a1'.repeat(20)}`, '--approvals', '1')
  const { out, errors } = await tryDeploy('Approved', deposit({ job: 'payouts' }), '--discard-state', '--json')
  const { consequences } = await root.does('getProposal', { params: { id: JSON.parse(out || errors).proposal.id } })
  const told = (text: string, isFromInstallation: boolean, needsAcceptance: boolean) =>
    expect.objectContaining({ result: expect.stringContaining(text), isFromInstallation, needsAcceptance })
  expect(consequences).toEqual(
    expect.arrayContaining([
      told('A dishonest quorum could use', false, true),
      told('can no longer be delivered', true, true),
      told('has not granted', true, false),
      told('holds 10', true, false),
    ]),
  )
})

test('the setup file lets a run deposit, and none is offered for new operators while others could sign', async () => {
  const id = await deployGranted('Signers', deposit())
  async function checkChangeover(signers: string) {
    const grants = (await quote(deposit({ period: 'week' }), id, testOperators('Ada'))).safeGrants ?? []
    expect(grants[0]?.findings[0]).toMatchObject({ code: 'safe_other_signers', message: expect.stringContaining(signers) })
    expect(kindsOf(grants)).toEqual(['revoke'])
  }
  await checkChangeover('founders')
  const { runId } = JSON.parse((await phat('deployments', 'run', id, '--json')).out)
  const { run } = await untilEnded(team.engine, runId, 90_000)
  expect([run.status, await safe.tokensOf(safe.vault)], run.reason).toEqual(['settled', 5_000_000n])
  expect(codesOf(await grantsOf(id))).toEqual([])
  await checkChangeover('An earlier committee')
})

test('one request creates and funds a test Safe and grants its job, so that the first run pays', async () => {
  const [to, { address: contract, decimals }] = [`0x${'e5'.repeat(20)}` as const, TEST_TOKEN]
  const calls = [
    { action: 'transfer', contract, decimals, to, amount: '5', allowance: '20' },
    { action: 'pay', to, amount: '0.5', allowance: '1' },
  ]
  const { id } = await deploy('Trial', manualCallsGraph({ safe: testSafeAddress(1), job: 'Trial', calls }, {}))
  const setUp = async () => safeGrantsSchema.parse(await root.does('setUpTestSafes', { params: { id } })).grants
  const remedy = expect.stringContaining('Use a test Safe')
  expect(await grantsOf(id)).toMatchObject([{ isTestSafe: true, files: [], findings: [{ code: 'safe_setup_needed', remedy }] }])
  const { health, findings } = await root.does('getDeployment', { params: { id } })
  const waits = expect.stringContaining('waits for its test Safe')
  expect(health).toMatchObject({ state: 'failing', problem: { cause: 'safe_not_granted', message: waits } })
  expect(findings).toMatchObject([{ headline: waits, remedy, fix: { kind: 'test_safe' } }])
  expect(JSON.stringify(findings)).not.toMatch(/not a Safe|signers|setup file/)
  const funded = [{ state: 'granted', findings: [], balances: ['10 test ETH', '200 TEST'] }]
  expect(await setUp()).toMatchObject(funded)
  expect((await healthOf(id)).problem).toBeNull()
  const { run } = await untilEnded(team.engine, JSON.parse((await phat('deployments', 'run', id, '--json')).out).runId, 90_000)
  const tokens = await safe.wallet.client.readContract({ address: contract, abi: erc20Abi, functionName: 'balanceOf', args: [to] })
  expect([run.status, tokens, await chainOf().balanceWei(to)], run.reason).toEqual(['settled', 5_000_000n, 5n * 10n ** 17n])
  const resultOf = async () => (await root.does('listRuns', { query: { deployment: id } })).runs[0].result
  await expect.poll(resultOf, { timeout: 20_000 }).toMatch(/^Paid 5 TEST and 0.5 test ETH to/)
  expect(await setUp()).toMatchObject(funded)
  await phat('deployments', 'close', id)
  expect(await grantsOf(id)).toMatchObject([{ state: 'left' }])
  expect(await setUp()).toEqual([])
})

test('no test Safe is set up at another address, or on a chain that the installation does not run', async () => {
  const { id } = await deploy('Real Safe', deposit())
  expect(await root.tries('setUpTestSafes', { params: { id } })).toBe('test_safe_unavailable')
  const account = { safe: testSafeAddress(2), allowances: [] }
  for (const change of [{ local: false }, { id: 'eip155:1337' as const }])
    await expect(installation().fundTestSafe({ ...chainOf().settings, ...change }, account)).rejects.toThrow('is not a test Safe')
  expect(await chainOf().code(account.safe)).toBe('0x')
})

test('a committee that the founders registered is foreign, also just after it has handed over to the operators', async () => {
  const [founders, operators] = [testOperators('Founder'), testOperators('Ada')]
  const addressesOf = (members: readonly TestOperator[]) => members.map(({ address }) => address)
  const salt = jobOf('salt')
  const deployment = keccak256(concatHex([salt, signersHash(addressesOf(founders))]))
  function handOverTo(members: readonly TestOperator[], version: bigint) {
    const [signers, times] = [addressesOf(members), { validityMs: 86_400_000n, deadlineMs: 2n ** 60n }]
    const digest = handoverDigest(
      { deployment, version, signersHash: signersHash(signers), ...times },
      { chainId: 31337, anchor: ANCHOR_ADDRESS },
    )
    const signatures = founders.map(({ address, key }) => ({ signer: address, signature: signerOf(key).sign(digest) }))
    return { signers, ...times, authority: { addresses: addressesOf(founders), signatures } }
  }
  const stateFor = (members: TestOperator[]) => readCommitteeState({ store }, chainOf(), deployment, { committee: { operators: members } })
  await safe.wallet.send({ to: ANCHOR_ADDRESS, data: encodeOpen(salt, handOverTo(founders, 1n)) })
  expect([await stateFor(founders), await stateFor(operators)]).toEqual(['own', 'foreign'])
  await safe.wallet.send({ to: ANCHOR_ADDRESS, data: encodeHandOver(deployment, handOverTo(operators, 2n)) })
  expect(await stateFor(operators)).toBe('foreign')
})

test('a failed read is unknown, and leaves only the revoke file', async () => {
  const id = await deployGranted('Unread', payList())
  vi.spyOn(chainOf(), 'tryCall').mockRejectedValue(new Fault('chain_unreachable', 'The node is down.', { remedy: 'Wait.' }))
  for (const check of [safeGrantsCheck, safeExcessCheck]) await expect(scan(id, check)).rejects.toThrow('The node is down.')
  expect(await grantsOf(id)).toMatchObject([{ state: 'unknown', findings: [{ code: 'safe_unchecked' }], files: [{ kind: 'revoke' }] }])
  expect(await itemOf(id)).toMatchObject({ state: 'open' })
})

test('a Safe and its contracts can be read before a workflow names them', async () => {
  const nobody = `0x${'12'.repeat(20)}`
  const read = (address: string) =>
    root.does('getSafe', { params: { chain: CHAIN, safe: address }, query: { contracts: [safe.token, safe.address, nobody].join() } })
  expect(await read(safe.address)).toMatchObject({
    isSafe: true,
    contracts: [{ token: { decimals: 6 } }, { hasCode: true, token: null }, { hasCode: false }],
  })
  expect([(await read(nobody)).isSafe, (await read(safe.token)).isSafe]).toEqual([false, false])
})
