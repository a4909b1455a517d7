import { pad, parseAbi, toEventSelector, toHex } from 'viem'
import { describe, expect, it } from 'vitest'
import { outputTypes } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import { sampleSightedBlock } from '../kit/watch/block'
import brick from '.'

/** The 17 events of Safe 1.4.1 in its variant for rollups. */
const SAFE_EVENTS = [
  'AddedOwner(address indexed owner)',
  'ApproveHash(bytes32 indexed approvedHash, address indexed owner)',
  'ChangedFallbackHandler(address indexed handler)',
  'ChangedGuard(address indexed guard)',
  'ChangedThreshold(uint256 threshold)',
  'DisabledModule(address indexed module)',
  'EnabledModule(address indexed module)',
  'ExecutionFailure(bytes32 indexed txHash, uint256 payment)',
  'ExecutionFromModuleFailure(address indexed module)',
  'ExecutionFromModuleSuccess(address indexed module)',
  'ExecutionSuccess(bytes32 indexed txHash, uint256 payment)',
  'RemovedOwner(address indexed owner)',
  'SafeModuleTransaction(address module, address to, uint256 value, bytes data, uint8 operation)',
  'SafeMultiSigTransaction(address to, uint256 value, bytes data, uint8 operation, uint256 safeTxGas, uint256 baseGas, uint256 gasPrice, address gasToken, address refundReceiver, bytes signatures, bytes additionalInfo)',
  'SafeReceived(address indexed sender, uint256 value)',
  'SafeSetup(address indexed initiator, address[] owners, uint256 threshold, address initializer, address fallbackHandler)',
  'SignMsg(bytes32 indexed msgHash)',
]
const [A, B, OWNER] = ['a1', 'b2', 'c3'].map((byte) => `0x${byte.repeat(20)}`)
const TOKEN = 'Transfer(address indexed from, address indexed to, uint256 value)'
const NFT = 'Transfer(address indexed from, address indexed to, uint256 indexed tokenId)'
const word = (value: number) => pad(toHex(value))

const configOf = (moreEvents: object[], own = {}) => brick.config.parse({ contract: A, event: TOKEN, ...own, moreEvents })
const issuesOf = (rows: object[], own = {}) => brick.check({ config: configOf(rows, own), inputs: {} })
async function outputsOf(config, address, event, indexed, data = '0x') {
  const log = { ...(address && { address }), transaction: word(1), nth: 0, topics: [toEventSelector(event), ...indexed], data }
  return (await runBrick(brick, { config, trigger: { kind: 'event', block: sampleSightedBlock(5000), log } })).outputs
}

describe('entering events', () => {
  const declarations = [...SAFE_EVENTS.map((event) => `event ${event}`), 'function nonce() view returns (uint256)']
  it.each([
    ['lines', SAFE_EVENTS.join('\n')],
    ['Solidity', declarations.map((one) => `${one.replaceAll(', ', ',\n  ')}; // (a comment`).join('\n')],
    ['a JSON ABI', JSON.stringify(parseAbi(declarations))],
    ['an artifact', JSON.stringify({ abi: parseAbi(declarations) })],
    ['a human-readable ABI', JSON.stringify(declarations)],
  ])('reads the events of a Safe from %s', async (_, events) => {
    const own = { event: SAFE_EVENTS[0] }
    const config = configOf([{ events }], own)
    expect(issuesOf([{ events }], own)).toEqual([])
    expect(brick.trigger.watch(config).more.map(({ topics }) => topics[0][0])).toEqual(SAFE_EVENTS.map(toEventSelector))
    expect(brick.summaryPhrase(config)).toContain('AddedOwner or ApproveHash or ChangedFallbackHandler or 14 more events')
    const outputs = await outputsOf(config, A, SAFE_EVENTS[4], [], word(2))
    expect(outputs).toMatchObject({ event: 'ChangedThreshold', contract: A, signature: SAFE_EVENTS[4], arguments: { threshold: '2' } })
  })

  const numbered = (count: number) => Array.from({ length: count }, (_, at) => `E${at}()`).join('\n')
  it.each([
    [{}, 'bad_signature', 'moreEvents.0.events'],
    [{ events: 'Paused()\nUnpaused(' }, 'bad_signature', 'moreEvents.0.events'],
    [{ events: '[{"type":"event"' }, 'bad_signature', 'moreEvents.0.events'],
    [{ events: '[{"type":"event","name":"E"}]' }, 'bad_signature', 'moreEvents.0.events'],
    [{ events: '[{"type":"event","name":"E","inputs":[],"anonymous":true}]' }, 'anonymous_event', 'moreEvents.0.events'],
    [{ events: 'Paused()', contract: '0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eb48' }, 'address_checksum', 'moreEvents.0.contract'],
    [{ events: 'Paid(uint256 value)\nPaused()', where: { value: '1' } }, 'bad_filter', 'moreEvents.0.where'],
    [{ events: 'Paid(uint256 value)', decimalsOf: { valeu: 6 } }, 'unknown_parameter', 'moreEvents.0.decimalsOf'],
    [{ events: TOKEN, decimals: 6 }, 'event_repeated', 'moreEvents.0.events'],
    [{ events: 'Transfer(address indexed from, address to, uint256 indexed value)' }, 'event_repeated', 'moreEvents.0.events'],
    [{ events: numbered(200) }, 'too_many_events', 'moreEvents'],
  ])('refuses bad row %# with its code and place', (row, code, path) => {
    expect(issuesOf([row])).toEqual([{ code, path, message: expect.any(String) }])
  })

  it('takes 200 events in 20 rows at most', () => {
    expect(issuesOf([{ events: numbered(199) }])).toEqual([])
    expect(() => configOf(Array(21).fill({ events: 'Paused()' }))).toThrow('at most 20 rows')
  })

  it('warns of a filter that a repeated event defeats, and of a count that shared decimals scale', () => {
    expect(issuesOf([{ events: TOKEN }], { where: { value: '> 5' } })).toMatchObject([{ code: 'event_repeated', severity: 'warning' }])
    expect(issuesOf([{ events: TOKEN, where: { to: OWNER } }], { where: { from: OWNER } })).toEqual([])
    const [{ code, fix }] = issuesOf([{ events: SAFE_EVENTS[4] }], { decimals: 18 })
    expect([code, issuesOf([{ events: SAFE_EVENTS[4], decimalsOf: fix.value }], { decimals: 18 })]).toEqual(['decimals_guessed', []])
  })
})

describe('outputs', () => {
  const parties = [pad(OWNER), pad(B)]

  it('tell the Transfer of a token from that of an NFT, and keep the ports that both have', async () => {
    const config = configOf([{ events: NFT }])
    const ports = ['run', 'event', 'contract', 'arguments', 'signature', 'from', 'to', 'transaction', 'block', 'time', 'hash']
    expect(Object.keys(outputTypes(brick, config, {}))).toEqual(ports)
    const token = await outputsOf(config, A, TOKEN, parties, word(7))
    expect([Object.keys(token), token.signature, token.arguments]).toEqual([ports, TOKEN, { from: OWNER, to: B, value: '7' }])
    expect(await outputsOf(config, A, NFT, [...parties, word(7)])).toMatchObject({ signature: NFT, to: B, arguments: { tokenId: '7' } })
  })

  it('use the decimals of each contract', async () => {
    const approval = 'Approval(address indexed owner, address indexed spender, uint256 value)'
    const rows = [{ events: approval }, { contract: B, events: TOKEN, decimals: 2 }, { contract: OWNER, events: TOKEN }]
    const read = async (address, event) => (await outputsOf(configOf(rows, { decimals: 1 }), address, event, parties, word(500))).value
    expect(await Promise.all([read(A, TOKEN), read(A, approval), read(B, TOKEN), read(OWNER, TOKEN)])).toEqual(['50', '50', '5', '500'])
    await expect(read(B, approval)).rejects.toMatchObject({ code: 'bad_trigger' })
  })

  it('leave its name to a field of the first event, which a log without an address belongs to', async () => {
    const event = 'Listed(address indexed _contract)'
    const config = configOf([{ contract: B, events: event }], { event })
    expect(await outputsOf(config, undefined, event, [pad(OWNER)])).toMatchObject({ contract: OWNER, contract_: A })
  })
})
