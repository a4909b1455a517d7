import { type Operation, routes, streams } from '@/app/_schemas'
import { COMMANDS, GROUPS } from '@/engine/cli/main'
import { NEXT_STEPS } from '@/engine/cli/project/steps'
import { table, wrapHelp } from '../markdown.mjs'
import { deploymentLimits } from './limits/deployments'
import { requestLimits } from './limits/requests'
import { runLimits } from './limits/runs'
import { workflowLimits } from './limits/workflows'
import { renderProfiles } from './profiles'
import { variableTables } from './variables'

/** What a code block of the app’s docs shows without scrolling. */
const HELP_COLUMNS = 100

const codeBlock = (language: string, text: string) => `\`\`\`${language}\n${text}\n\`\`\``

/** A section for each command with the text of its `--help`, in the groups of `phat --help`. */
async function renderCommands(): Promise<string> {
  const blocks: string[] = []
  for (const [title, names] of Object.entries(GROUPS)) {
    blocks.push(`## ${title}`)
    for (const name of names) {
      const entry = COMMANDS[name]
      if (entry === undefined) throw new Error(`The group “${title}” lists “${name}”, which is not a command.`)
      blocks.push(`### ${name}\n${entry.summary}.`, codeBlock('text', wrapHelp((await entry.load()).command.help, HELP_COLUMNS)))
    }
  }
  return blocks.join('\n\n')
}

function renderVariables(): string {
  const sections = Object.entries(variableTables).map(([title, variables]) => {
    const rows = Object.entries(variables).map(([name, [description, byDefault = '']]) => [`\`${name}\``, description, byDefault])
    return `### ${title}\n${table(['variable', 'description', 'default'], rows)}`
  })
  return sections.join('\n\n')
}

const renderLimits = (): string =>
  Object.entries({ ...requestLimits, ...workflowLimits, ...deploymentLimits, ...runLimits })
    .map(([title, rows]) => `## ${title}\n${table(['limit', 'value', 'when exceeded'], rows)}`)
    .join('\n\n')

/** A table for each tag. The tags are not headings, whose anchors would collide with those of the page’s own sections. */
function renderRoutes(): string {
  const operations: Operation[] = [...Object.values(routes), ...Object.values(streams)]
  const tables = [...new Set(operations.map(({ tag }) => tag))].map((title) => {
    const rows = operations.filter(({ tag }) => tag === title).map(({ method, path, summary }) => [`\`${method} ${path}\``, summary])
    return table([title, 'description'], rows)
  })
  return tables.join('\n\n')
}

/** Renders the generated parts of the reference pages: for each page’s id, the Markdown of each part by the name in its marker. */
export const renderReference = async (): Promise<Record<string, Record<string, string>>> => ({
  'command-line': { commands: await renderCommands(), 'project-steps': codeBlock('sh', NEXT_STEPS) },
  'chain-presets': { profiles: renderProfiles() },
  configuration: { variables: renderVariables() },
  limits: { limits: renderLimits() },
  api: { routes: renderRoutes() },
})
