import { zeroAddress } from 'viem'
import { expect, test } from 'vitest'
import { bricks } from '../../../../bricks'
import { olderHost } from '../../../../bricks/kit/standards/older-hosts'
import { catalogueOf } from '../../../workflow/compile/catalogue'
import { judgeEvidence } from '../../offences/judge-evidence'
import { feed, makeEvidence } from '../evidence.fixture'
import { verifyEvidence } from '../verify-evidence'
import domainAndDots from './host-evidence/domain-and-dots-on-node-20.json'
import node20 from './host-evidence/made-on-node-20.json'
import node26 from './host-evidence/made-on-node-26.json'

const catalogue = catalogueOf(bricks)
const replacing = (key, wrap) =>
  new Map(catalogue).set(key, { ...catalogue.get(key), asReleased: undefined, execute: wrap(catalogue.get(key).execute) })

test.each([
  ['“^” on Node.js 20', node20, undefined],
  ['“^” on Node.js 26', node26, undefined],
  ['“ẞ” and a dot segment on Node.js 20', domainAndDots, ['0.3.0 or earlier on Node.js 22']],
])('verifies what 0.3.0 made of a URL with %s, warns, and blames nobody', async (_, evidence, releases) => {
  const [verification, strikes] = await Promise.all([verifyEvidence(evidence, catalogue), judgeEvidence(evidence, catalogue)])
  expect(verification).toMatchObject({ ok: true, warnings: [expect.stringContaining('version of Node.js')] })
  expect(verification.releases).toEqual(releases)
  expect(strikes.filter(({ kind }) => kind !== 'late')).toEqual([])
})

test('still disproves a member that lies about such a URL’s response', async () => {
  const nodes = feed.nodes.map((one) => (one.id === 'fetch' ? { ...one, config: { url: 'https://ẞ.example/^GSPC' } } : one))
  const strikes = await judgeEvidence(await makeEvidence({ lie: 1 }, undefined, { graph: { ...feed, nodes } }), catalogue)
  expect(strikes).toMatchObject([{ kind: 'disproved' }])
})

test('tries older hosts if only the run’s state differs, which no report holds', async () => {
  const graph = {
    ...feed,
    nodes: [...feed.nodes, { id: 'smooth', brick: 'ewma', version: 1, config: {}, position: { x: 0, y: 0 } }],
    wires: [
      ...feed.wires.slice(0, 3),
      { from: { node: 'agree', port: 'value' }, to: { node: 'smooth', port: 'value' } },
      { from: { node: 'smooth', port: 'value' }, to: { node: 'write', port: 'value' } },
    ],
  }
  const changed = replacing('ewma@1', (execute) => (context) => {
    const outputs = execute(context)
    if (olderHost() !== '22.12') context.remember('another state')
    return outputs
  })
  const verification = await verifyEvidence(await makeEvidence({}, undefined, { graph }), changed)
  expect(verification).toMatchObject({ ok: true, releases: ['0.3.0 or earlier on Node.js 22.12'] })
})

test('names a request that was not recorded, and no member', async () => {
  const changed = replacing(
    'http-fetch@5',
    () =>
      ({ host, config }) =>
        host.http.request({ method: 'GET', url: `${config.url}/new`, headers: {} }),
  )
  const { ok, checks } = await verifyEvidence(node26, changed)
  expect(ok).toBe(false)
  expect(checks.at(-1).detail).toMatch(/^The replay made a request that was not recorded: GET \S+\/new\. The run cannot be verified/)
  await expect(judgeEvidence(node26, changed)).rejects.toThrow(checks.at(-1).detail)
})

test.each([
  ['operators', { operators: [...'abcdefg'], terms: { chains: { 'eip155:31337': { controller: zeroAddress } } } }, []],
  ['simulated workers', {}, ['disproved', 'disproved']],
])('two %s whose recordings lack a request do not spoil the evidence', async (_, options, strikes) => {
  const evidence = await makeEvidence({}, { body: {}, members: 2, dropsExchanges: true }, options)
  const { ok, checks } = await verifyEvidence(evidence, catalogue)
  expect(ok).toBe(true)
  expect(checks.find(({ id }) => id === 'replay').detail).toMatch(/^5 equal; 2 could not be reproduced, .* not recorded: GET http/)
  expect((await judgeEvidence(evidence, catalogue)).map(({ kind }) => kind)).toEqual(strikes)
})
