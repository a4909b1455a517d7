import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { parseGraph } from './parse-graph'

const read = (file: string) => JSON.parse(readFileSync(`public/${file}`, 'utf8'))
const template = read('templates/eth-usd-demo.json')
const withParameters = { ...template, meta: { ...template.meta, parameters: read('template-parameters/eth-usd-demo.json') } }
const brickFile = read(`custom-bricks/${readdirSync('public/custom-bricks')[0]}`)

const VALIDATOR_WORDS = /invalid|expected|received|unrecognized|too (?:big|small):|undefined|\b(?:string|array|record)\b|\w\.\d+\b/i

type Path = (string | number)[]

/** The items of a list share their schema, so the first stands for all. */
const pathsOf = (value: unknown, path: Path = []): Path[] =>
  typeof value === 'object' && value !== null && path.at(-1) !== 'config'
    ? Object.entries(Array.isArray(value) ? value.slice(0, 1) : value).flatMap(([name, child]) => {
        const below = [...path, Array.isArray(value) ? Number(name) : name]
        return [below, ...pathsOf(child, below)]
      })
    : []

function messagesAfter(file: object, path: Path, value: unknown): string[] {
  const copy = structuredClone(file)
  const parent = path.slice(0, -1).reduce((object, key) => Reflect.get(object, key), copy)
  Reflect.set(parent, path.at(-1) ?? '', value)
  const parsed = parseGraph(JSON.parse(JSON.stringify(copy)))
  return parsed.ok ? [] : parsed.diagnostics.flatMap(({ code, message }) => (code === 'bad_graph' ? message : []))
}

it.each([
  ['a template with parameters', withParameters],
  ['a brick file', brickFile],
])('names the place, the mistake and the remedy for every damaged field of %s', (_, file) => {
  const wrong = [undefined, null, true, -1.5, 'x y', '', [], { typo: 1 }]
  const messages = new Set(pathsOf(file).flatMap((path) => wrong.flatMap((value) => messagesAfter(file, path, value))))
  expect(messages.size).toBeGreaterThan(100)
  for (const message of messages) {
    expect(message.replace(/“[^”]*”/g, '')).not.toMatch(VALIDATOR_WORDS)
    expect(message).toMatch(/^[A-Z].* (?:is|has) [a-z ]+\. (?:Enter|Choose|Use|Remove) .*\.$/)
  }
})

it.each([
  [['nodes', 1, 'position', 'x'], '10', 'The field “position.x” of the brick “oracle” is text. Enter a number.'],
  [['nodes', 1, 'position'], undefined, 'The field “position” of the brick “oracle” is missing. Enter an object with “x” and “y”.'],
  [['nodes', 1, 'id'], 7, 'The field “id” of brick number 2 is a number. Enter text.'],
  [['wires', 0, 'to', 'port'], '', 'The field “to.port” of wire number 1 is too short. Enter at least 1 character.'],
  [['name'], undefined, 'The field “name” of the file is missing. Enter text.'],
  [
    ['nodes', 1, 'position', 'z'],
    0,
    'The field “position” of the brick “oracle” has an unknown field. Remove “z”, or correct the spelling. The known fields are “x” and “y”.',
  ],
])('explains %j = %j', (path, value, message) => {
  expect(messagesAfter(template, path, value)).toEqual([message])
})

it('names a brick together with the custom brick around it', () => {
  const [{ name, nodes }] = brickFile.meta.definitions
  expect(messagesAfter(brickFile, ['meta', 'definitions', 0, 'nodes', 0, 'version'], 0)).toEqual([
    `The field “version” of the brick “${nodes[0].id}” in the custom brick “${name}” is too small. Enter at least 1.`,
  ])
})
