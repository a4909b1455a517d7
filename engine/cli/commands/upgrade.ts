import { writeFile } from 'node:fs/promises'
import { parseArgs } from 'node:util'
import { loadWholeCatalogue } from '../../host/start/load-catalogue'
import { brickName } from '../../sdk/brick-name'
import { listMigrations } from '../../workflow/compile/migrate-graph'
import type { NodeMigration } from '../../workflow/compile/migrate-nodes'
import { upgradeGraph } from '../../workflow/compile/upgrade-graph'
import { type Expansion, expandGraph } from '../../workflow/graph/custom/expand'
import { INPUT_VALUES } from '../../workflow/graph/input-values'
import { sameJson } from '../../workflow/graph/parameters/write-parameters'
import { type Command, EXIT, onlyFile, UsageError } from '../command'
import { isModule, loadWorkflow } from '../deploying/load-workflow'
import { oneLine } from '../terminal/safe-console'
import { formatDiagnostic } from './compile'

/** `phat upgrade`: gives the bricks of a workflow file today’s versions. */
export const command: Command = {
  help: `phat upgrade FILE [-o OUT] [--dry-run] [--json]

Gives every brick in FILE today’s version, and prints what has changed. This confirms the changes, and so clears the error brick_changed.
A workflow file or a brick file is rewritten. A .ts, .js or .mjs module is not: the command prints what to edit in it.
-o, --out  write the upgraded workflow file to OUT instead
--dry-run  only print the changes
--json     print {ok, written, bricks, unpacked}
Exit 0: the bricks are upgraded, or have today’s versions already. 1: FILE is not a workflow, or still has to be upgraded.`,
  async run(args) {
    const { values, positionals } = parseArgs({
      args,
      allowPositionals: true,
      options: { out: { type: 'string', short: 'o' }, 'dry-run': { type: 'boolean' }, json: { type: 'boolean' } },
    })
    const file = onlyFile(positionals, 'workflow file')
    const out = values.out ?? (isModule(file) || file === '-' ? undefined : file)
    if (out !== undefined && isModule(out)) throw new UsageError('--out writes JSON. Choose a name that ends in .json.')
    const parsed = await loadWorkflow(file)
    // A warning means that the parser has lost something, such as a digit, which rewriting the file would make permanent.
    const diagnostics = parsed.ok ? (parsed.warnings ?? []) : parsed.diagnostics
    if (!parsed.ok || diagnostics.length > 0) {
      if (values.json) console.log(JSON.stringify({ ok: false, diagnostics }))
      else for (const diagnostic of diagnostics) console.error(formatDiagnostic(diagnostic))
      return EXIT.different
    }
    const catalogue = await loadWholeCatalogue()
    const bricks = listMigrations(parsed.graph, catalogue).map((migration) => describe(migration, expandGraph(parsed.graph)))
    const hasOutput = out !== undefined && !values['dry-run'] && (bricks.length > 0 || out !== file)
    const upgraded = upgradeGraph(parsed.graph, catalogue)
    const unpacked = parsed.graph.nodes.flatMap(({ id }) => (upgraded.nodes.some((node) => node.id === id) ? [] : id))
    if (hasOutput) await writeFile(out, `${JSON.stringify(upgraded, null, 2)}\n`)
    const ok = hasOutput || bricks.length === 0
    if (values.json) console.log(JSON.stringify({ ok, written: hasOutput ? out : null, bricks, unpacked }))
    else {
      for (const line of bricks.flatMap((brick) => formatBrick(brick, isModule(file)))) console.log(line)
      for (const id of isModule(file) ? [] : unpacked)
        console.log(`The custom brick ${id} is unpacked, because the upgrade depends on its own values.`)
      if (bricks.length === 0) console.log('Every brick has today’s version.')
      if (hasOutput) console.log(oneLine(`Wrote ${out}.`))
      else if (!ok) console.log(isModule(file) ? oneLine(`Make these edits in ${file}.`) : 'Nothing was written.')
    }
    return ok ? EXIT.ok : EXIT.different
  },
}

function describe(migration: NodeMigration, { graph, parents }: Expansion) {
  const { node, brick, version, config, verdict } = migration
  const stored = graph.nodes.find(({ id }) => id === node)
  const { [INPUT_VALUES]: _, ...settings } = stored?.config ?? {}
  return {
    node,
    brick: brick.id,
    title: brick.title,
    customBrick: parents.get(node)?.definition.name,
    from: stored?.version,
    to: version,
    verdict,
    change: migration.verdict === 'same' ? undefined : migration.change,
    set: Object.fromEntries(Object.entries(config).filter(([name, value]) => !sameJson(settings[name], value))),
    remove: Object.keys(settings).filter((name) => !Object.hasOwn(config, name)),
  }
}

function formatBrick({ node, brick, title, customBrick, from, to, change, set, remove }: ReturnType<typeof describe>, isCode: boolean) {
  const name = `bricks.${brickName(brick)}`
  const place = customBrick === undefined ? '' : `, inside “${customBrick}”`
  const edit =
    customBrick === undefined ? `Replace ${name}.v${from} with ${name}.v${to}.` : 'Run “phat upgrade” on the custom brick’s file.'
  const details = [
    change ?? 'Its results stay the same.',
    ...(isCode ? [edit] : []),
    ...Object.entries(set).map(([setting, value]) => `set ${setting}: ${JSON.stringify(value)}`),
    ...remove.map((setting) => `remove ${setting}`),
  ]
  return [oneLine(`${title} (${node}${place}), version ${from} to ${to}:`), ...details.map((line) => `  ${oneLine(line)}`)]
}
