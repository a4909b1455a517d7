import { expect, test } from 'vitest'
import { bricks } from '../../../../bricks'
import { canonicalJson } from '../../../../bricks/kit'
import { contentId } from '../../../workflow/bundle/make-bundle'
import { catalogueOf } from '../../../workflow/compile/catalogue'
import { verifyEvidence } from '../verify-evidence'
import evidence from './evidence-of-picked-total.json'

const catalogue = catalogueOf(bricks)
const text = JSON.stringify({ ...JSON.parse(evidence.bundle.text), queue: 1 })
const { version } = bricks.find(({ id }) => id === 'csv')

function withCsv(change) {
  const content = JSON.parse(evidence.bundle.text)
  Object.assign(
    content.plan.steps.find(({ brick }) => brick === 'csv'),
    change,
  )
  const text = canonicalJson(content)
  return { ...evidence, bundle: { id: contentId(text), text } }
}

test.each([
  ['version 99 of the brick “csv”', withCsv({ version: 99 }), catalogue],
  [`the field “lane” in version ${version} of the brick “csv”`, withCsv({ version, config: { lane: 1 } }), catalogue],
  [`“some” as “take” in version ${version} of the brick “csv”`, withCsv({ version, config: { take: 'some' } }), catalogue],
  ['the field “run.lane”', { ...evidence, run: { ...evidence.run, lane: 1 } }, catalogue],
  ['the field “queue”', { ...evidence, bundle: { id: contentId(text), text } }, catalogue],
  [
    'the feature “lanes”',
    { ...evidence, run: { ...evidence.run, lane: 1 }, format: 'phat.evidence/8', base: 'phat.evidence/3', features: ['lanes'] },
    catalogue,
  ],
  ['“phat.evidence/99” as “format”', { ...evidence, format: 'phat.evidence/99' }, catalogue],
])('asks for an upgrade if it does not know %s', async (part, file, known) => {
  const { ok, needsUpgrade, checks } = await verifyEvidence(file, known)
  expect({ ok, needsUpgrade }).toEqual({ ok: false, needsUpgrade: true })
  expect(checks.at(-1)?.detail).toMatch(new RegExp(`does not know ${part}, so it cannot check the (file|bundle). Upgrade`))
})

test('an unknown field does not excuse a bundle that differs from its id', async () => {
  const verdict = await verifyEvidence({ ...evidence, bundle: { ...evidence.bundle, text } }, catalogue)
  expect(verdict).toEqual({ ok: false, checks: [expect.anything(), expect.objectContaining({ id: 'bundle', ok: false })] })
})

test.each([{ format: 'phat.graph/1' }, { ...evidence, run: { ...evidence.run, number: 'one' } }, [], null])(
  'does not ask for an upgrade for a file that is no evidence (%#)',
  async (file) => expect(await verifyEvidence(file, catalogue)).toEqual({ ok: false, checks: [expect.objectContaining({ id: 'format' })] }),
)
