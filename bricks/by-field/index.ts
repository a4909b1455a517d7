import { type ConfigIssue, defineBrick, type WireType } from '../kit'
import { agreeByField, outputsOf } from './agree'
import { type ByFieldConfig, byFieldConfig } from './config'
import { planFields } from './fields'
import { migrate } from './migrate'

export default defineBrick({
  id: 'by-field',
  version: 3,
  kind: 'agree',
  title: 'By field',
  summary: 'Agrees on a whole record, with a separate consensus rule for each field.',
  keywords: ['consensus', 'aggregate', 'record', 'struct'],
  icon: 'table',
  needs: [],
  config: byFieldConfig,
  inputs: { value: { title: 'Record', accepts: ['record{}', 'json'] } },
  outputs: ({ config, inputs }) => outputsOf(planFields(config, inputs.value)),
  check: ({ config, inputs }) => checkFields(config, inputs.value),
  migrate,
  summaryPhrase: ({ fields }) => (fields.length === 0 ? 'agree on every field' : `agree on ${fields.map(({ name }) => name).join(', ')}`),
  editor: {
    subtitle: () => 'Agree',
    rows: ({ fields }) =>
      fields.length === 0
        ? [{ label: 'Fields', value: 'all, by their type' }]
        : fields.map(({ name, take }) => ({ label: name, value: take })),
  },
  codes: {
    no_fields: {
      title: 'No fields to agree on',
      cause: 'The input is JSON, which has no fixed fields, and “Fields” is empty.',
      remedy: 'Add each field that you need under “Fields”, with its rule.',
    },
    bad_field: {
      title: 'A field does not match its rule',
      cause: 'The record has no such field, or the rule does not apply to its type, such as a median of text.',
      remedy: 'Choose another rule for the field, such as identical, or correct its name.',
    },
  },
  agree: agreeByField,
  agreement: {
    remedy: 'In By field, remove the field that differs or change its “Rule”. For a median or a trimmed mean, raise its “Tolerance”.',
  },
})

function checkFields(config: ByFieldConfig, input: WireType | undefined): ConfigIssue[] {
  if (!input) return []
  const plans = planFields(config, input)
  if (plans.length === 0)
    return [{ code: 'no_fields', message: 'No field is listed. Add each field that you need, with its rule.', path: 'fields' }]
  return plans.flatMap(({ refusal }, index) =>
    refusal === undefined ? [] : [{ code: 'bad_field', message: refusal, path: `fields.${index}` }],
  )
}
