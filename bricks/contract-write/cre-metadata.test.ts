import { decodeAbiParameters, decodeFunctionData, parseAbi, parseAbiParameters } from 'viem'
import { expect, it } from 'vitest'
import contractWrite from '.'
import { encodeWorkflowName } from './cre-metadata'

const OWNER = '0x70997970C51812dc3A010C7d01b50e0d17dc79C8'
const ids = { deployment: `0x${'11'.repeat(32)}`, bundle: `0x${'22'.repeat(32)}`, run: `0x${'33'.repeat(32)}` } as const
const context = { inputs: { value: '7', price: '7' }, inputTypes: {}, nowMs: 1_795_357_920_214, ...ids }
const abi = parseAbi(['function onReport(bytes metadata, bytes report)'])

const call = (settings: object) => contractWrite.settle?.call({ ...context, config: contractWrite.config.parse(settings) })
const argsOf = (settings: object) => decodeFunctionData({ abi, data: call({ mode: 'cre', ...settings })?.data ?? '0x' }).args
const codesOf = (settings: object) =>
  contractWrite.check?.({ config: contractWrite.config.parse({ mode: 'cre', ...settings }), inputs: {} }).map(({ code }) => code)

it.each([
  // The example in CRE’s guide to consumer contracts.
  ['my_workflow', '0x62373666336165316465'],
  ['0x62373666336165316465', '0x62373666336165316465'],
  ['0xABCDEF00000000000000', '0xabcdef00000000000000'],
  ['', '0x00000000000000000000'],
])('sends the name “%s” as %s', (name, sent) => expect(encodeWorkflowName(name)).toBe(sent))

it('packs the id, name, owner and report id into 64 bytes', () => {
  const settings = { workflowId: 'AB'.repeat(32), workflowName: 'my_workflow', workflowOwner: OWNER, reportId: '0x00Ff' }
  expect(argsOf(settings)).toEqual([
    `0x${'ab'.repeat(32)}62373666336165316465${OWNER.slice(2).toLowerCase()}00ff`,
    `0x${'7'.padStart(64, '0')}`,
  ])
})

it('sends the deployment’s id and zeros for settings that are empty', () => {
  expect(argsOf({})[0]).toBe(`${ids.deployment}${'00'.repeat(30)}0001`)
})

it.each([
  [{ workflowName: 'my_workflow', workflowOwner: OWNER }, []],
  [{ workflowName: 'my_workflow ' }, ['workflow_name_suspect']],
  [{ workflowName: '0x623736' }, ['workflow_name_suspect']],
  [{ workflowName: 'b76f3ae1de' }, ['workflow_name_suspect']],
  [{ workflowOwner: OWNER.replace('C5', 'c5') }, ['address_checksum']],
  [{ mode: 'onReport', workflowName: ' hidden' }, []],
])('checks %j: %j', (settings, codes) => expect(codesOf(settings)).toEqual(codes))

it('encodes the feed reports that KeystoneFeedsConsumer decodes', () => {
  const report = '(bytes32 feedId, uint224 price, uint32 timestamp)[] reports'
  const config = contractWrite.config.parse({ mode: 'cre', report, decimalsOf: { 'reports.price': 8 } })
  const inputs = { reports: [{ feedId: ids.run, price: '1.5', timestamp: context.nowMs }] }
  const { args } = decodeFunctionData({ abi, data: contractWrite.settle?.call({ ...context, config, inputs }).data ?? '0x' })
  expect(decodeAbiParameters(parseAbiParameters(report), args[1])).toEqual([
    [{ feedId: ids.run, price: 150_000_000n, timestamp: 1_795_357_920 }],
  ])
})
