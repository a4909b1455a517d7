import { readFileSync } from 'node:fs'
import fc from 'fast-check'
import type * as z from 'zod'
import { bricks } from '../../../bricks'
import type { Brick } from '../../../bricks/kit'
import { childSchemasOf } from '../../../bricks/kit/fixes/schema-parts'
import { graphNodeSchema, graphSchema } from '../graph/graph'
import { type Json, type Path, valueAt, withValueAt } from '../graph/settings-path'
import { catalogueOf } from './catalogue'
import { compile } from './compile'

const catalogue = catalogueOf(bricks)
const TEXTS = ['', ' ', 'WEBHOOK', '{secret:', '0x', '1e999', '-', '$[', 'http://', '\ud800', 'constructor', 'x'.repeat(2100)]
const ODD_VALUES: (Json | undefined)[] = [undefined, null, true, -1, 0.5, 1e21, [], [null], [{}], {}, { a: null }, ...TEXTS]

/** Lists the paths of a schema’s settings, nested ones included. A list or a map contributes its first entry. */
function pathsOf(schema: z.core.$ZodType, value: Json | undefined, path: Path = []): Path[] {
  const children = path.length < 6 ? childSchemasOf(schema) : undefined
  if (!children) return []
  const [first = 0] = typeof value === 'object' && value && !Array.isArray(value) ? Object.keys(value) : []
  const entries = 'each' in children ? [[first, children.each] as const] : Object.entries(children.fields)
  return entries.flatMap(([key, child]) => [[...path, key], ...pathsOf(child, valueAt(value, [key]), [...path, key])])
}

/** Returns a brick whose methods, including those of its groups, record each call with settings that its schema did not return. */
function watched(brick: Brick, calls: string[]): Brick {
  const parsed = new WeakSet<object>()
  function safeParse(settings: unknown) {
    const result = brick.config.safeParse(settings)
    if (result.success) parsed.add(result.data)
    return result
  }
  const watch = <T extends object>(target: T): T =>
    new Proxy(target, {
      get(object, name) {
        const member: unknown = Reflect.get(object, name)
        if (typeof member !== 'function') return member?.constructor === Object && member instanceof Object ? watch({ ...member }) : member
        return (...args: { config?: object }[]) => {
          if (!args.some((each) => parsed.has(each?.config ?? each))) calls.push(String(name))
          return member.apply(object, args)
        }
      },
    })
  return { ...watch({ ...brick }), config: Object.create(brick.config, { safeParse: { value: safeParse } }) }
}

/**
 * Compiles the example of every version of every brick with odd values in its settings, and returns what went wrong. Settings that do not
 * parse must give a diagnostic, and reach no method of the brick. `runsFor` gives the number of tries for a number of settings.
 */
export function findCompilerCrashes(runsFor: (settingCount: number) => number): string[] {
  return [...catalogue].flatMap(([key, brick]) => {
    const file = new URL(`../../../bricks/${brick.id}/example.json`, import.meta.url)
    const example = graphSchema.parse(JSON.parse(readFileSync(file, 'utf8')))
    const start = example.nodes.find((node) => node.brick === brick.id)?.config ?? {}
    const paths = pathsOf(brick.config, start)
    if (paths.length === 0) return []
    const calls: string[] = []
    const watching = new Map(catalogue).set(key, watched(brick, calls))
    const edits = fc.noBias(fc.tuple(fc.constantFrom(...paths), fc.constantFrom(...ODD_VALUES)))
    return fc.sample(edits, runsFor(paths.length)).flatMap(([path, value]) => {
      const config = graphNodeSchema.shape.config.parse(withValueAt(start, path, value))
      const nodes = example.nodes.map((node) => (node.brick === brick.id ? { ...node, version: brick.version, config } : node))
      const place = `${brick.id}@${brick.version} ${path.join('.')}=${JSON.stringify(value)?.slice(0, 20)}`
      calls.length = 0
      try {
        const { diagnostics } = compile({ ...example, nodes }, watching)
        if (brick.config.safeParse(config).success) return []
        if (calls.length > 0) return [`${place}: called ${calls.join(', ')}`]
        return diagnostics.some(({ code }) => code === 'bad_config') ? [] : [`${place}: not reported`]
      } catch (error) {
        return [`${place}: ${error}`]
      }
    })
  })
}
