import type { Graph } from '../../../graph/graph'
import { oneOf } from '../ask/interview'
import type { Drafting } from './drafting'
import { drawSchedule } from './schedule'
import { drawWrite, signatureTopic } from './write'

/** A scheduled call of a contract. Returns nothing if the sentence has a value or a condition, or if the function takes a value. */
export function drawKeeper(drafting: Drafting): { name: string; targets: Graph['meta']['targets'] } | undefined {
  const { interview, reading } = drafting
  const { slots } = reading
  if (slots.get('destination') !== 'contract' || slots.has('what') || reading.has('when')) return undefined
  if (slots.has('signature') ? !slots.get('signature')?.endsWith('()') : reading.has('write') && !reading.has('call')) return undefined
  // In “run harvest on my contract”, the unknown word is probably the function.
  const names = reading.free('unknown').filter(({ text }) => /^[a-z_]\w*$/i.test(text))
  const { signature, port } = interview.settle({
    ...signatureTopic,
    offers: [...names.map(({ text }) => `${text}()`), 'poke()', ...signatureTopic.offers],
    example: 'poke()',
  })
  reading.claim(
    'signature',
    names.filter(({ text }) => signature.startsWith(`${text}(`)),
  )
  if (port) return undefined
  interview.settle(oneOf('destination', 'What should happen? Calling a contract costs gas.', { contract: 'call my contract' }), 'contract')
  return { name: `Call ${signature}`, targets: drawWrite(drafting, true, signature, [drawSchedule(drafting, '1 h', false)]) }
}
