import { anAddress, chainTopic } from '../ask/chain'
import { CHAINS } from '../words/names'
import { sayCondition, settleCondition } from './condition'
import type { Branch, Drafting } from './drafting'

const LOCAL_ACCOUNT = '0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266'

/** An account’s balance in its chain’s coin. The trigger is schedule, source and condition in one. */
export function drawBalance(drafting: Drafting): { name: string; unit: string; branch: Branch } {
  const { interview, reading, sketch } = drafting
  const short = (address: string) => `${address.slice(0, 6)}…${address.slice(-4)}`
  const account = interview.settle({
    ...anAddress,
    id: 'account',
    text: 'The balance of which address?',
    offers: [LOCAL_ACCOUNT],
    say: (address) => (address === LOCAL_ACCOUNT ? 'the local chain’s first account' : `of ${short(address)}`),
  })
  const chain = interview.settle(chainTopic, CHAINS[0].id)
  const unit = CHAINS.find(({ id }) => id === chain)?.coin ?? ''
  reading.claim(
    'account',
    reading.free('coin').filter(({ value }) => value === unit),
  )
  const condition = settleCondition(drafting, ['below 0.1', 'below 1', 'above 10'], {
    rule: 'A balance takes one line, such as below 0.5.',
    holds: ({ above, below }) => (above === undefined ? Number(below) > 0 : below === undefined && Number(above) >= 0),
  })
  const { above, below = '0' } = condition
  const trigger = sketch.add('chain-threshold', { chain, account, unit, when: above ? 'above' : 'below', line: above ?? below })
  return { name: `The balance of ${short(account)}`, unit, branch: { value: trigger.port('value'), news: `is ${sayCondition(condition)}` } }
}
