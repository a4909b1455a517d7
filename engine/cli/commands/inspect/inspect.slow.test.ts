import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { type Address, concatHex, encodeFunctionData, keccak256, pad, slice, stringToHex, toFunctionSelector } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { makeEvidence } from '../../../analysis/dry-run/evidence.fixture'
import { anchorAbi, feedGroupAbi, phatFeedAbi } from '../../../contracts/abi.gen'
import { anchorBytecode, feedGroupBytecode, phatFeedBytecode } from '../../../contracts/bytecode.gen'
import { feedDeployed, feedGroupDeployed, phatFeedDeployed, safeCallsDeployed } from '../../../contracts/deployed.gen'
import { addressesOf, committeeOf, freshId } from '../../../contracts/lab.fixture'
import { encodeGroupWrite } from '../../../protocol/attest/group-call'
import { deploymentSaltOf } from '../../../protocol/deploy/deployment-id'
import { hashOf } from '../../../protocol/observe/witness'
import { encodeFeedWrite } from '../../../protocol/settle/encode'
import { createMovableFeedCall, encodeHandOver, encodeOpen, movableFeedAddress } from '../../../protocol/settle/second-generation'
import { readBundle } from '../../../workflow/bundle/make-bundle'
import { main } from '../../main'
import { lower } from './chain-reader'
import { MEMBERS, openFeedLab, proxyNode, relayCode, safeCode } from './feeds.fixture'

const OTHERS = committeeOf('other', 3)
const members = addressesOf(MEMBERS).map(lower).sort()
const others = addressesOf(OTHERS).map(lower).sort()
const dir = mkdtempSync(path.join(os.tmpdir(), 'phat-inspect-'))
let lab: Awaited<ReturnType<typeof openFeedLab>>
let key: Address

beforeAll(async () => {
  lab = await openFeedLab()
  key = lower(lab.relayer.address)
})
afterAll(async () => {
  rmSync(dir, { recursive: true })
  await lab.anvil.stop()
})

async function phat(...args: string[]) {
  const lines: string[] = []
  for (const method of ['log', 'error'] as const) vi.spyOn(console, method).mockImplementation((line) => void lines.push(line))
  return { exit: await main(args), text: lines.join('\n') }
}
async function json(...args: string[]) {
  const { exit, text } = await phat(...args, '--json')
  return { exit, ...JSON.parse(text) }
}
const inspect = (address: string, ...args: string[]) => json('inspect', address, '--rpc', lab.anvil.url, ...args)
const has = (part: string) => expect.arrayContaining([expect.stringContaining(part)])
function save(content: unknown): string {
  const file = path.join(dir, `${freshId()}.json`)
  writeFileSync(file, JSON.stringify(content))
  return file
}

test('a plain feed shows its committee before its first value, and a new value is no change of trust', async () => {
  const { deployment, forwarder } = await lab.createDeployment()
  const feed = await lab.createFeed(forwarder)
  const empty = await inspect(feed)
  const writer = { deployment, committees: { current: { members }, earlier: [] } }
  expect(empty).toMatchObject({ exit: 0, feed: { value: null, writer, controller: { kind: 'nobody' } }, warnings: has('no value yet') })
  await lab.write(deployment, feed)
  expect(await inspect(feed)).toMatchObject({ exit: 0, feed: { writer, value: { answer: '123.45', isByWriter: true } }, warnings: [] })
  expect(await inspect(feed, '--expect', save(empty))).toMatchObject({ exit: 0, changes: [] })
  await lab.advance(3 * 3_600)
  expect((await phat('inspect', feed, '--rpc', lab.anvil.url)).text).toMatch(
    /123\.45, 3 h old.*3 of these 4 keys.*does not show the owner/s,
  )
})

test('a grouped feed shows the group’s own controller, freeze and move', async () => {
  const { deployment, forwarder } = await lab.createDeployment()
  const group = await lab.deploy(feedGroupAbi, feedGroupBytecode, [forwarder, key])
  const feed = await lab.createFeed(group)
  await lab.write(deployment, group, (atMs) => encodeGroupWrite([{ feed, answer: 1n }], atMs))
  const before = await inspect(feed)
  expect(before.feed).toMatchObject({ writer: { deployment }, value: { isByWriter: true }, group: { controller: { kind: 'key' } } })
  await lab.send({ to: group, data: encodeFunctionData({ abi: feedGroupAbi, functionName: 'setFrozen', args: [true] }) })
  await lab.proposeMove(group, key)
  const changes = [expect.stringMatching(/, frozen\.$/), expect.stringMatching(/^Group move/)]
  expect(await inspect(feed, '--expect', save(before))).toMatchObject({ exit: 1, changes })
  await lab.completeMove(group)
  expect(await inspect(feed)).toMatchObject({ exit: 1, verdict: 'no_committee' })
})

test('a move counts while it can be completed, and afterwards the last write does not name the writer', async () => {
  const { feed, forwarder } = await lab.createWrittenFeed(key)
  const next = await lab.createDeployment()
  const expected = ['--expect', save(await inspect(feed))]
  for (const end of [() => lab.proposeMove(feed, forwarder), () => lab.advance(10 * 86_400)]) {
    await lab.proposeMove(feed, next.forwarder)
    expect(await inspect(feed, ...expected)).toMatchObject({ exit: 1, feed: { pendingMove: { writer: next.forwarder } } })
    await end()
    expect(await inspect(feed, ...expected)).toMatchObject({ exit: 0 })
  }
  await lab.proposeMove(feed, next.forwarder)
  await lab.completeMove(feed)
  const moved = { writer: { deployment: next.deployment }, pendingMove: null }
  expect(await inspect(feed, ...expected)).toMatchObject({ exit: 1, feed: moved, warnings: has('from an earlier writer') })
})

test('the released code that one key writes fails, and its description cannot forge the output', async () => {
  const feed = await lab.createFeed(key, key, '\u001b[2J\u009b\u202e\nok    Trusted')
  await lab.send({ to: feed, data: encodeFeedWrite(1n, await lab.nowMs()) })
  const { exit, text } = await phat('inspect', feed, '--rpc', lab.anvil.url)
  expect([exit, text]).toEqual([1, expect.stringContaining('One key can write any value.')])
  expect(text).not.toMatch(/^ok|(?!\n)[\p{Cc}\u202e]/mu)
})

test('imitations of a feed, a group and an anchor fail', async () => {
  expect(await inspect(await lab.withCode(`${feedDeployed.code}00`))).toMatchObject({ exit: 1, code: 'foreign', feed: null })
  expect(await inspect(key)).toMatchObject({ exit: 1, code: 'none' })
  expect(await inspect(await lab.withCode(safeCallsDeployed.code))).toMatchObject({ exit: 1, code: 'safe_module' })
  const group = await lab.withCode(`${feedGroupDeployed.code}00`)
  expect(await inspect(await lab.createFeed(group))).toMatchObject({ exit: 1, feed: { group: null, writer: { kind: 'contract' } } })
  const anchor = await lab.deploy(anchorAbi, anchorBytecode)
  const code = await lab.client.getCode({ address: (await lab.createWrittenFeed()).forwarder })
  const forwarder = await lab.withCode(`0x${code?.slice(2).replace(lab.anchor.slice(2), anchor.slice(2))}`)
  expect(await inspect(await lab.createFeed(forwarder))).toMatchObject({ exit: 1, feed: { writer: { kind: 'foreign_anchor', anchor } } })
})

test('a first-generation feed shows its registrars and a pause, and one with a forged immutable is foreign', async () => {
  const first = await openFeedLab(1)
  onTestFinished(() => first.anvil.stop())
  const rpc = ['--rpc', first.anvil.url]
  const { deployment, forwarder } = await first.createDeployment()
  const feed = await first.deploy(phatFeedAbi, phatFeedBytecode, [forwarder, 2, 'ETH / USD'])
  await first.write(deployment, feed)
  const before = await inspect(feed, ...rpc)
  expect(before).toMatchObject({
    exit: 0,
    feed: { writer: { committees: { current: { members } } } },
    warnings: has('registrars can replace'),
  })
  await first.client.sendUnsignedTransaction({ from: first.pauser.address, to: first.anchor, data: toFunctionSelector('pause()') })
  await first.advance(1)
  expect(await inspect(feed, ...rpc, '--expect', save(before))).toMatchObject({ exit: 1, changes: has('is now paused') })
  const code = (await first.client.getCode({ address: feed })) ?? '0x'
  for (const { start } of phatFeedDeployed.immutables) {
    await first.withCode(concatHex([slice(code, 0, start), pad(key), slice(code, start + 32)]), feed)
    expect(await inspect(feed, ...rpc)).toMatchObject({ code: 'foreign' })
  }
})

test('a Safe’s threshold, owners and modules are compared, and a key that delegates to a Safe is still one key', async () => {
  const safe = await lab.withCode(safeCode(2n, others))
  const { feed } = await lab.createWrittenFeed(safe)
  const before = await inspect(feed)
  expect(before).toMatchObject({ feed: { controller: { kind: 'safe', threshold: 2, owners: others } }, warnings: [] })
  const delegation = concatHex(['0xef0100', await lab.withCode(safeCode(2n, others))])
  for (const code of [safeCode(1n, others), safeCode(2n, members.slice(1)), safeCode(2n, others, [key]), delegation]) {
    await lab.withCode(code, safe)
    expect(await inspect(feed, '--expect', save(before))).toMatchObject({ exit: 1, changes: has('Controller') })
  }
})

test('calls through another contract are found, and so is an unexpired committee behind an expired one', async () => {
  const { feed, deployment } = await lab.createWrittenFeed()
  const relay = await lab.withCode(relayCode(lab.anchor))
  await lab.write(deployment, feed, undefined, relay)
  const before = await inspect(feed)
  expect(before.feed.value).toMatchObject({ round: '2', isByWriter: true })
  const brief = committeeOf('brief', 1)
  for (const call of [await lab.signHandover(deployment, 2n, brief, MEMBERS, 1n), await lab.signHandover(deployment, 3n, OTHERS, brief)])
    await lab.send({ to: relay, data: concatHex(['0xff', encodeHandOver(deployment, call)]) })
  await lab.advance(5)
  const after = await inspect(feed, '--expect', save(before))
  expect(after).toMatchObject({ exit: 1, changes: has('Committee'), warnings: has('can still write until') })
  expect(after.feed.writer.committees).toMatchObject({ current: { members: others }, earlier: [{ version: 1, members }] })
  await lab.advance(600)
  expect(await inspect(feed, '--expect', save(after))).toMatchObject({ exit: 0, warnings: [] })
  await lab.handOver(deployment, 4n, MEMBERS, OTHERS)
  expect(await inspect(feed, '--expect', save(before))).toMatchObject({ exit: 1, changes: has('3 handovers') })
})

test('a limit on log ranges changes nothing, and pruned history gives “unknown” unless an earlier result fills the gap', async () => {
  const { feed } = await lab.createWrittenFeed()
  await lab.client.mine({ blocks: 30 })
  const full = await inspect(feed)
  const tooWide = { error: { code: -32_602, message: 'range 31 exceeds limit of 10' } }
  const limited = await proxyNode(
    lab.anvil.url,
    ({ method, params }) => method === 'eth_getLogs' && Number(params[0].toBlock) - Number(params[0].fromBlock) >= 10 && tooWide,
  )
  expect(await inspect(feed, '--rpc', limited)).toEqual(full)
  for (const reply of [{ error: { code: 4444, message: 'pruned history unavailable' } }, { result: [] }]) {
    const pruned = await proxyNode(lab.anvil.url, ({ method, params }) =>
      method === 'eth_getLogs' ? reply : method === 'eth_getBlockByNumber' && params[0] !== 'latest' && { result: null },
    )
    const unknown = await inspect(feed, '--rpc', pruned)
    expect(unknown).toMatchObject({ exit: 3, ok: false, verdict: 'unknown' })
    expect(await inspect(feed, '--rpc', pruned, '--expect', save(unknown))).toMatchObject({ exit: 3 })
    expect(await inspect(feed, '--rpc', pruned, '--expect', save(full))).toMatchObject({ exit: 0, warnings: has('is unknown') })
  }
})

test('a node’s error is printed without the keys in its URL', async () => {
  const url = await proxyNode(lab.anvil.url, () => ({ error: { code: -32_000, message: 'invalid key s3cret' } }))
  expect(await phat('inspect', key, '--rpc', `${url}/v3/s3cret`)).toEqual({ exit: 3, text: expect.stringContaining('invalid key …') })
})

test('evidence adds the terms only if its signers write the feed, and phat verify --rpc makes the same checks', async () => {
  const operators = [...'ABCDEFG']
  const nodes = operators.map((name) => privateKeyToAccount(hashOf('test-key', name)))
  const options = { operators, terms: { chains: { 'eip155:31337': { controller: key } } } }
  const evidence = await makeEvidence({}, undefined, options)
  const file = save(evidence)
  const { id: deployment, owner } = evidence.deployment
  async function failedChecks(of = file) {
    const { exit, checks } = await json('verify', of, '--rpc', lab.anvil.url)
    const failed = checks.flatMap(({ id, ok }: { id: string; ok: boolean }) => (ok ? [] : id))
    expect(exit).toBe(failed.length > 0 ? 1 : 0)
    return failed
  }
  expect(await failedChecks()).toEqual(['chain_committee', 'chain_writer'])

  const { decimals = 0, description = '' } = readBundle(evidence.bundle.text).content.settlements[0]?.feed ?? {}
  const feedKey = { deployment, nodeKey: keccak256(stringToHex('write')), decimals, description, controller: key }
  const feed = movableFeedAddress(feedKey)
  const salt = deploymentSaltOf({ instance: 'test', owner, nonce: 0 })
  await lab.send({ to: lab.anchor, data: encodeOpen(salt, await lab.signHandover(deployment, 1n, nodes, nodes)) })
  await lab.send(createMovableFeedCall(feedKey))
  expect(await failedChecks()).toEqual([])
  const before = await inspect(feed, '--evidence', file)
  expect(before).toMatchObject({ exit: 0, terms: { hosts: ['api.example.com'], approvers: null } })
  const expected = ['--expect', save(before)]
  expect((await phat('inspect', feed, '--rpc', lab.anvil.url, ...expected)).exit).toBe(2)

  const upgraded = save(await makeEvidence({}, undefined, { operators, terms: { ...options.terms, validityMs: 600_000, stakePha: 1 } }))
  expect(await inspect(feed, '--evidence', upgraded, ...expected)).toMatchObject({ exit: 1, changes: has('Terms hash') })
  expect(await failedChecks(save(await makeEvidence({}, undefined, { ...options, answer: () => '{}' })))).toEqual(['chain_committee'])
  expect(await inspect(feed, '--evidence', save({ ...evidence, attestations: [] }))).toMatchObject({ exit: 1, terms: null })
  const other = await lab.createWrittenFeed()
  expect(await inspect(other.feed, '--evidence', file)).toMatchObject({ exit: 1, terms: null, checks: [{ id: 'chain_target' }] })

  await lab.proposeMove(feed, other.forwarder, lab.pauser.address)
  await lab.completeMove(feed)
  expect(await inspect(feed, '--evidence', file)).toMatchObject({ exit: 1, terms: null })
  await lab.handOver(deployment, 2n, OTHERS, nodes)
  expect(await failedChecks()).toEqual(['chain_committee', 'chain_writer', 'chain_controller'])
})
