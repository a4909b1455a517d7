import { expect, it } from 'vitest'
import { mayHoldKey } from './may-hold-key'

it.each([
  ['Write $.price from https://api.example.com/price?apikey=abc123 every hour', true],
  ['Tell https://hooks.slack.com/services/T0/B0/abc if ETH is above 4000', true],
  ['https://discord.com/api/webhooks/1/abc', true],
  ['https://discord.com/api/webhooks/{secret:HOOK}', false],
  ['Write $.price from https://api.example.com/price?symbol=ETH&apikey={secret:KEY}', false],
  ['Write ETH/USD every hour', false],
])('%s: %s', (text, expected) => expect(mayHoldKey(text)).toBe(expected))
