import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { signedActSchema } from './act'
import { actMessage } from './message'
import { sampleAct } from './sample-act.fixture'
import { verifyAct } from './verify-act'

test('the first text of a deployment never changes', () => {
  expect(actMessage(sampleAct())).toBe(`Phat Bricks deployment

Instance:    phat-5f2a9c31
Bundle:      bafkreih4q2m7vd3ks5zn6wqkf2hxe7v4bocrt6g2yqj5lhd3mwv7zcx3ue
Target n6:   eip155:84532 feed
Target n6:   eip155:1287 0x41F0c82a9E7d05b36C1aF4288dB0e95C07b3A6Ce
Committee:   n 7, f 2, q 5, confidence 1-3
Stake:       1200 test PHA, refundable
Validity:    10 min a report
Owner:       0xd43593c715fdd31c61141abd04a99fd6822c8558854ccde39a5684e7a56da27d
Nonce:       17
Expires:     2026-11-22T14:45:00.000Z`)
})

test('a pause names the deployment and nothing else', () => {
  const { instance, owner, expiryMs } = sampleAct()
  const deployment = `0x${'ab'.repeat(32)}` as const
  expect(actMessage({ action: 'pause', instance, owner, nonce: 18, expiryMs, deployment })).toBe(`Phat Bricks pause

Instance:    phat-5f2a9c31
Deployment:  ${deployment}
Owner:       0xd43593c715fdd31c61141abd04a99fd6822c8558854ccde39a5684e7a56da27d
Nonce:       18
Expires:     2026-11-22T14:45:00.000Z`)
})

test('the order in which targets were written down changes nothing', () => {
  const targets = (nodes: string[]) => Object.fromEntries(nodes.map((node) => [node, [{ chain: 'eip155:1', contract: 'feed' as const }]]))
  const { terms } = sampleAct()
  const text = (nodes: string[]) => actMessage(sampleAct({ terms: { ...terms, targets: targets(nodes) } }))
  expect(text(['b', 'a', 'c'])).toBe(text(['c', 'b', 'a']))
  expect(text(['b', 'a', 'c']).match(/Target \w/g)).toEqual(['Target a', 'Target b', 'Target c'])
})

test('a name that is not plain ASCII on one line is refused', () => {
  const { terms } = sampleAct()
  const region = (name: string) => sampleAct({ terms: { ...terms, committee: { n: 7, minConfidence: 3, regions: [name] } } })
  expect(() => actMessage(sampleAct({ instance: 'phät' }))).toThrow('not plain ASCII')
  expect(() => actMessage(region('Asia\nStake: 1'))).toThrow('not plain ASCII')
  expect(() =>
    actMessage(sampleAct({ terms: { ...terms, targets: { 'n6: eip155:1': [{ chain: 'eip155:1', contract: 'feed' }] } } })),
  ).toThrow('not plain ASCII')
})

test('an act signed in the first release has the text that its signature is over', async () => {
  const { deployment } = JSON.parse(readFileSync(path.join(import.meta.dirname, '../../../e2e/released/bcccaf7/evidence.json'), 'utf8'))
  const signed = signedActSchema.parse(deployment.signedAct)
  expect(actMessage(signed.act)).toBe(`Phat Bricks deployment

Instance:    phat-22c86f4e
Bundle:      bafkreicnqbsxsp5fehzzjvcrmcsbu3gylbpn4dsvxbzhgmvq3cfb2yx3ia
Target feed: eip155:31337 feed
Committee:   n 7, f 2, q 5, confidence 1-5
Stake:       1000 test PHA, refundable
Validity:    2 min a report
Owner:       0x3e53876dcd58b2d150f6bb33294a8a687b6f76aa2f3d3a2eb4f4be20b09c1d2d
Nonce:       0
Expires:     2026-12-17T21:28:18.403Z`)
  await expect(verifyAct(signed, { instance: 'phat-22c86f4e' })).resolves.toBeUndefined()
})
