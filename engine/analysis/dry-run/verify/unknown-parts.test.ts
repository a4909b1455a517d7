import { expect, test } from 'vitest'
import * as z from 'zod'
import { bricks } from '../../../../bricks'
import { hashOf } from '../../../protocol/observe/witness'
import { evidenceSchema } from '../../../protocol/record/evidence'
import { contentId } from '../../../workflow/bundle/make-bundle'
import { catalogueOf } from '../../../workflow/compile/catalogue'
import { verifyEvidence } from '../verify-evidence'
import evidence from './evidence-of-picked-total.json'

const catalogue = catalogueOf(bricks)
const csv = catalogue.get('csv@1')
const text = JSON.stringify({ ...JSON.parse(evidence.bundle.text), queue: 1 })

test.each([
  ['version 1 of the brick “csv”', evidence, new Map([...catalogue].filter(([key]) => key !== 'csv@1'))],
  [
    'the field “where” in version 1 of the brick “csv”',
    evidence,
    new Map([...catalogue, ['csv@1', { ...csv, config: csv.config.omit({ where: true }) }]]),
  ],
  [
    '“one” as “take” in version 1 of the brick “csv”',
    evidence,
    new Map([...catalogue, ['csv@1', { ...csv, config: csv.config.extend({ take: z.enum(['all']) }) }]]),
  ],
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

/** Lists the paths of the fields in a JSON Schema. */
const fieldsOf = (schema, path = '') =>
  schema instanceof Object
    ? [
        ...Object.entries(schema.properties ?? {}).flatMap(([name, field]) => [`${path}.${name}`, ...fieldsOf(field, `${path}.${name}`)]),
        ...[schema.items, schema.additionalProperties, ...(schema.anyOf ?? []), ...(schema.oneOf ?? [])].flatMap((part) =>
          fieldsOf(part, path),
        ),
      ]
    : []

/** A format that lists its `features` may gain fields, each with a new feature. */
const isFixed = ({ options }) => !options?.[0].shape.features

test('a released format of evidence keeps its fields', () => {
  const digests = evidenceSchema.options.filter(isFixed).map((format) => {
    const fields = fieldsOf(z.toJSONSchema(format, { io: 'input', unrepresentable: 'any' }))
    return hashOf('test', [...new Set(fields)].sort()).slice(0, 18)
  })
  expect(digests, 'Earlier verifiers refuse a field that they do not know. Omit it from these formats, and add it to FEATURES.').toEqual([
    '0x2e91262919cd10ad',
    '0x8d5b95f2a79ea826',
    '0xc4d7da4f5d103b03',
    '0x1f92702c0c7d13ef',
    '0x68908ee71cf1f7e7',
    '0x639aa009f1aa2537',
  ])
})
