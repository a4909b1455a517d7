import { writeFile } from 'node:fs/promises'
import { parseArgs } from 'node:util'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { type Diagnostic, fixesOf } from '../../workflow/graph/diagnostic'
import { type Command, EXIT, onlyFile } from '../command'
import { compileGraph } from '../compile-graph'
import { loadWorkflow } from '../deploying/load-workflow'

/** `phat compile`: compiles a graph file, and prints its bundle id and diagnostics. */
export const command: Command = {
  help: `phat compile FILE [-o OUT] [--json]

Compiles the workflow in FILE and prints its bundle id, which is the same on every machine.
A private host causes the warning inner_host, unless this machine’s PHAT_ALLOW_HOSTS lists it.
-o, --out  write the bundle’s canonical bytes to OUT; the bundle id is their hash
--json     print {ok, bundleId, diagnostics}
Exit 0: the workflow compiles, even with warnings. 1: it has errors, which the diagnostics describe.`,
  async run(args) {
    const { values, positionals } = parseArgs({
      args,
      allowPositionals: true,
      options: { out: { type: 'string', short: 'o' }, json: { type: 'boolean' } },
    })
    const parsed = await loadWorkflow(onlyFile(positionals, 'workflow file'))
    const result = parsed.ok ? await compileGraph(parsed.graph) : { ok: false, diagnostics: parsed.diagnostics, compiled: undefined }
    const diagnostics = [...((parsed.ok && parsed.warnings) || []), ...result.diagnostics]
    const bundle = result.compiled ? makeBundle(result.compiled) : undefined
    if (bundle && values.out !== undefined) await writeFile(values.out, bundle.text)
    if (values.json) console.log(JSON.stringify({ ok: result.ok, bundleId: bundle?.id ?? null, diagnostics }))
    else {
      for (const diagnostic of diagnostics) console.error(formatDiagnostic(diagnostic))
      if (bundle) console.log(bundle.id)
    }
    return result.ok ? EXIT.ok : EXIT.different
  },
}

/** Formats a diagnostic as one line for a terminal. */
export function formatDiagnostic({ severity, code, node, port, message, ...more }: Diagnostic): string {
  const location = node === undefined ? '' : ` ${node}${port === undefined ? '' : `.${port}`}:`
  const fixes = fixesOf(more).map(({ title }) => title)
  return `${severity} ${code}:${location} ${message}${fixes.length > 0 ? ` (${fixes.join(', or ')})` : ''}`
}
