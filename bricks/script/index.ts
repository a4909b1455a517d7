import { defineBrick } from '../kit'
import { scriptConfig } from '../kit/script/config'
import { readResult } from '../kit/script/result'
import { runScript, scriptDefinition } from '../kit/script/shared'
import { formatCount } from '../kit/settings'
import { migrate } from './migrate'

export default defineBrick({
  id: 'script',
  version: 3,
  kind: 'transform',
  title: 'Script',
  summary: 'Runs your JavaScript or TypeScript code, with the same result on every worker.',
  keywords: ['code', 'javascript', 'typescript', 'function', 'program', 'js', 'custom'],
  icon: 'code',
  needs: ['script'],
  config: scriptConfig,
  ...scriptDefinition,
  flow: { explainsCost: true },
  migrate,
  summaryPhrase: ({ language }) => `run ${language === 'typescript' ? 'TypeScript' : 'JavaScript'}`,
  codes: {
    bad_script: {
      title: 'The script is empty or too long',
      cause: 'The code is empty, returns nothing, or is longer than 20 KB.',
      remedy: 'Write function main(inputs) { … }, or statements that end with return.',
    },
    script_type: {
      title: 'The script returned the wrong type',
      cause: 'The value that main returned does not match the script’s result type.',
      remedy: 'Return a value of that type, or change the result type.',
    },
  },
  async execute(context) {
    const { config, explain } = context
    const { value, gasUsed } = await runScript(context)
    explain(`${formatCount(gasUsed)} of ${formatCount(config.gas)} gas used`)
    return { value: readResult(value, context) }
  },
})
