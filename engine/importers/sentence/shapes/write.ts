import type { Graph } from '../../../workflow/graph/graph'
import { addressTopicFields, chainTopic, shortAddress } from '../ask/chain'
import type { Topic } from '../ask/interview'
import { decimalsTopic } from '../ask/typed'
import { CHAINS } from '../words/names'
import type { Branch, Drafting } from './drafting'

/** Pairs whose price is so small that eight decimals would leave too few significant digits. */
const LOW_PRICE_PAIRS = /^(?:SHIB|PEPE|BONK)\/|\/(?:BTC|ETH)$/

const SAMPLE_SIGNATURE = 'setPrice(uint256 price)'

/** Whether a function’s integer is an amount to move, judging by the names. The value that a sentence watches must not become that. */
const movesFunds = (signature: string): boolean =>
  /^(?:pay|transfer|withdraw|deposit|mint|burn|redeem|repay|refund|fund)(?![a-z])|^payout\w*\(\w+ (?:value|sum|tokens)\)/.test(signature) ||
  (/amount\w*\)$/i.test(signature) && !/^(?:set|update|report|record|submit)/.test(signature))

/** The function that a contract write calls. */
export const signatureTopic: Topic<{ signature: string; port?: string }> = {
  id: 'signature',
  text: 'Which function of your contract should be called?',
  offers: [SAMPLE_SIGNATURE],
  example: SAMPLE_SIGNATURE,
  rule: 'Give a function with one integer parameter, such as setPrice(uint256 price), or with none. You can add other parameters in the editor, such as an amount to pay.',
  read(text) {
    const [, name, type, port = 'value'] = /^([a-z_]\w*)\(\s*(?:(u?int\d*)(?:\s+([a-z_]\w*))?)?\s*\)$/i.exec(text) ?? []
    if (!name) return undefined
    return type ? { signature: `${name}(${type} ${port})`, port } : { signature: `${name}()` }
  },
  format: ({ signature }) => `call ${signature}`,
}

/** The contract that is called. `fitsSample` is false if choosing the Sample receiver replaces the function that the sentence names. */
const contractTopicOf = (sample: string | undefined, fitsSample: boolean): Topic<string> => ({
  ...addressTopicFields,
  id: 'contract',
  text: 'What is the address of the contract?',
  offers: ['sample', 'later'],
  read: (text) => (text === 'later' ? text : text === 'sample' ? sample : addressTopicFields.read(text)),
  format(address) {
    if (address === 'later') return 'set the address when deploying'
    if (address !== sample) return `at ${shortAddress(address)}`
    return fitsSample ? 'at the local chain’s Sample receiver' : 'try it with setPrice on the local Sample receiver'
  },
})

/** Adds one write for all branches, with its target if the sentence names one. */
export function drawWrite(
  { interview, reading, sketch, sampleReceiver }: Drafting,
  toContract: boolean,
  name: string,
  [first, second]: Partial<Branch>[],
): Graph['meta']['targets'] {
  const run =
    first?.run && second?.run
      ? sketch.add('merge', { give: 'signal' }, { value1: first.run, value2: second.run }).port('value')
      : first?.run
  const inputs = (port?: string) => ({ ...(run && { run }), ...(port && first?.value && { [port]: first.value }) })
  const decimals = () => interview.settle(decimalsTopic, LOW_PRICE_PAIRS.test(name) ? '18' : '8')
  if (!toContract) {
    const { id } = sketch.add('feed-write', { decimals: decimals(), description: name.replace('/', ' / ').slice(0, 64) }, inputs('value'))
    return interview.peek('chain') ? { [id]: [{ chain: interview.settle(chainTopic), contract: 'feed' }] } : {}
  }
  const isLocal = chainTopic.read(interview.peek('chain') ?? CHAINS[0].id) === CHAINS[0].id
  const stated = interview.peek('signature')
  const fitsSample = stated === undefined || (signatureTopic.read(stated)?.signature.startsWith('setPrice(uint256 ') ?? false)
  // The Sample receiver can replace the function that a sentence names, but never overrides an answer.
  const sample = isLocal && first?.value && (fitsSample || !interview.isAnswered('signature')) ? sampleReceiver : undefined
  const contractTopic = contractTopicOf(sample, fitsSample)
  // The contract comes first, because the Sample receiver decides the function.
  if (sample && stated === undefined) interview.settle(contractTopic)
  const isSample = sample !== undefined && interview.peek('contract') === 'sample'
  if (isSample && (stated === undefined || !fitsSample)) interview.imply('signature', SAMPLE_SIGNATURE)
  const { signature, port } = interview.settle({
    ...signatureTopic,
    read: (text) => [signatureTopic.read(text)].find((call) => (call?.port ? first?.value && !movesFunds(call.signature) : run)),
  })
  const { id } = sketch.add('contract-write', { signature, ...(port && { decimalsOf: { [port]: decimals() } }) }, inputs(port))
  const contract = interview.settle(
    contractTopic,
    // A keeper that names neither function nor contract is asked for both.
    interview.peek('chain') || !(first?.value || reading.slots.has('signature')) ? undefined : 'later',
  )
  // Someone who answered with the Sample receiver’s function may have no contract yet.
  if (sample && interview.by('signature') === 'answer') interview.confirm('contract', contractTopic.text)
  return contract === 'later' ? {} : { [id]: [{ chain: interview.settle(chainTopic, CHAINS[0].id), contract }] }
}
