import { defineBrick } from '../kit'
import { checkFormulaCases, checkValueCases, chooseCase } from './choose-case'
import { OTHERWISE, switchConfig } from './config'
import { migrate } from './migrate'
import { valueTestOf } from './value-test'

export default defineBrick({
  id: 'switch',
  version: 3,
  kind: 'flow',
  title: 'Switch',
  summary: 'Takes the first of several named branches whose case matches.',
  keywords: ['if', 'case', 'branch', 'router'],
  icon: 'waypoints',
  needs: [],
  config: switchConfig,
  settingConditions: { type: { by: ['formula'] } },
  inputs: ({ by, type }) => ({
    value: {
      title: 'Value',
      accepts: by === 'value' ? ['any'] : type === 'decimal' ? ['decimal', 'price'] : [type],
      listsAreJson: by === 'value',
    },
  }),
  outputs: ({ config }) => Object.fromEntries([...config.cases.map(({ name }) => name), OTHERWISE].map((name) => [name, 'signal'])),
  check: ({ config, inputs }) => (config.by === 'value' ? checkValueCases(config, inputs.value) : checkFormulaCases(config)),
  flow: {
    testsValue: valueTestOf,
    condition: { lacksValue: ({ cases }, { value }) => value === null && !cases.some(({ when }) => when.includes('null')) },
  },
  codes: {
    duplicate_case: {
      title: 'Two cases are equal',
      cause: 'Two cases of a Switch match the same value, such as one address in two spellings, so the later branch is never taken.',
      remedy: 'Remove one of the cases, or correct its value.',
    },
    bad_case: {
      title: 'A case can never match',
      cause: 'A case of a Switch has a value that the input can never have, or a formula that does not return true or false.',
      remedy: 'Enter a value of the input’s type, or a formula such as value > 3000.',
    },
  },
  migrate,
  summaryPhrase: ({ cases }) => `take the branch ${cases.map(({ name }) => name).join(', ')} or ${OTHERWISE}`,
  editor: {
    subtitle: ({ by, cases }) => `${cases.length + 1} branches by ${by}`,
    rows: ({ cases, by }) => cases.map(({ name, when }) => ({ label: name, value: by === 'value' ? `= ${when}` : when })),
  },
  execute(context) {
    const { branch, reason } = chooseCase(context)
    context.explain(reason)
    return { [branch]: true }
  },
})
