import { defineBrick } from '../kit'
import { checkSs58Literals } from '../kit/chains/ss58-setting'
import { checkCases, checkDuplicateCases, chooseCase } from './choose-case'
import { OTHERWISE, switchConfig } from './config'

/** Defines one version of the brick. From version 2 on, all spellings of an address or a `bytes32` symbol are equal. */
export const defineSwitch = (version: 1 | 2) =>
  defineBrick({
    id: 'switch',
    version,
    kind: 'flow',
    title: 'Switch',
    summary: 'Takes the first of several named branches whose case matches.',
    keywords: ['if', 'case', 'branch', 'router'],
    icon: 'waypoints',
    needs: [],
    config: switchConfig,
    settingConditions: { type: { by: ['formula'] } },
    inputs: ({ by, type }) => ({
      value: { title: 'Value', accepts: by === 'value' ? ['any'] : type === 'decimal' ? ['decimal', 'price'] : [type] },
    }),
    outputs: ({ config }) => Object.fromEntries([...config.cases.map(({ name }) => name), OTHERWISE].map((name) => [name, 'signal'])),
    check: ({ config, inputs }) => [
      ...checkCases(config, inputs.value),
      ...checkSs58Literals(
        config.cases.map(({ when }, at) => [`cases.${at}.when`, when]),
        config.ss58,
        inputs.value,
      ),
      ...(version > 1 ? checkDuplicateCases(config) : []),
    ],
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
    summaryPhrase: ({ cases }) => `take the branch ${cases.map(({ name }) => name).join(', ')} or ${OTHERWISE}`,
    editor: {
      subtitle: ({ by, cases }) => `${cases.length + 1} branches by ${by}`,
      rows: ({ cases, by }) => [
        ...cases.slice(0, 4).map(({ name, when }) => ({ label: name, value: by === 'value' ? `= ${when}` : when })),
        { label: OTHERWISE, value: 'all others' },
      ],
    },
    execute({ config, inputs, inputName, explain }) {
      const { branch, reason } = chooseCase(config, inputs.value, version > 1, inputName?.('value'))
      explain(reason)
      return { [branch]: true }
    },
  })
