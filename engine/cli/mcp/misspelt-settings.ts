import type { Diagnostic } from '../../sdk/results'
import { compile } from '../../sdk/run'
import type { Graph } from '../../workflow/graph/graph'

/** The warnings about a name that a brick ignores: of a setting, or of an entry in one, such as an event’s filter. */
const IGNORED_NAMES = ['unknown_setting', 'unknown_parameter']

/**
 * Returns a tool’s refusal of a workflow with a misspelt setting, or undefined if it has none. The compiler only warns, so that existing files
 * keep working. But an assistant guesses names, and would hand over a workflow that runs with the default instead of the value it meant.
 */
export async function refuseMisspeltSettings(graph: Graph) {
  const found = (await compile(graph)).diagnostics
  const isMisspelt = ({ code }: Diagnostic) => IGNORED_NAMES.includes(code)
  const misspelt = found.filter(isMisspelt)
  if (!misspelt[0]) return undefined
  return {
    ok: false,
    code: misspelt[0].code,
    message: misspelt.map(({ node, message }) => `${node}: ${message}`).join(' '),
    remedy: 'Correct or remove the setting, and call the tool again. get_brick lists the settings. Nothing was run or saved.',
    diagnostics: found.map((diagnostic): Diagnostic => (isMisspelt(diagnostic) ? { ...diagnostic, severity: 'error' } : diagnostic)),
  } as const
}
