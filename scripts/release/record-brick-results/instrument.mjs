// An esbuild plugin that compiles many mutants into the bricks at once (mutant schemata). Each expression that can be mutated calls a hook
// of mutants.mjs, which gives the original value unless its mutant is switched on.
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { parse } from 'acorn'
import { transformSync } from 'esbuild'

/** @typedef {any} Node a node of the syntax tree */

const OPTIONAL_CALLS = /^(trim(Start|End)?|to(Lower|Upper)Case|toSorted|toReversed|slice|filter|replace(All)?|normalize|pad(Start|End))$/
const CONSTANT = /^[A-Z][A-Z0-9_]+$/
/** Properties and functions whose text is no part of a result. */
const DISPLAY_ONLY = /^(remedy|fixes|title|words|subtitle|rows|replaced|differs|explain|note|asWarning|meta)$/

/** @param {Node} node @returns {Node[]} */
const childrenOf = (node) =>
  Object.entries(node)
    .flatMap(([key, value]) => (key === 'key' && node.shorthand ? [] : value))
    .filter((child) => typeof child?.type === 'string')
    .sort((a, b) => a.start - b.start)

/** @param {string} source @param {(snippet: string) => number} addSite */
function instrument(source, addSite) {
  /** @param {Node} node @param {Node} parent @param {{ inFunction?: boolean, inChain?: boolean | undefined }} outer @returns {string} */
  function rewrite(node, parent, outer) {
    const original = source.slice(node.start, node.end)
    const name = node.type === 'Property' ? node.key.name : node.type === 'CallExpression' ? node.callee.name : undefined
    if (DISPLAY_ONLY.test(name ?? '') && node.value?.type !== 'CallExpression') return original
    if (/^(Import|ExportSpecifier|ExportAll|Tagged)/.test(node.type) || node.shorthand || parent.key === node) return original
    const scope = {
      inFunction: outer.inFunction || node.type.includes('Function'),
      inChain:
        node.type === 'ChainExpression' ||
        (outer.inChain && (parent.object === node || parent.callee === node || parent.type === 'ChainExpression')),
    }
    const textOf = (/** @type {Node} */ child) => rewrite(child, node, scope)
    const hook = (/** @type {string} */ kind, /** @type {string[]} */ ...args) =>
      ` __mutants.${kind}(${addSite(`${kind} ${original}`)}, ${args.map((arg) => (arg.startsWith('...') ? arg : `(${arg})`))})`
    const whole = () => {
      let text = ''
      let at = node.start
      for (const child of childrenOf(node)) {
        text += source.slice(at, child.start) + textOf(child)
        at = child.end
      }
      return text + source.slice(at, node.end)
    }
    const text = mutate(node, parent, scope, { hook, textOf, whole }) ?? whole()
    if (!scope.inFunction) return text
    if (parent.operator === '??') return parent.left === node ? hook('fallback', text) : text
    const isCondition = (parent.test === node && parent.type !== 'SwitchCase') || parent.type === 'LogicalExpression'
    return isCondition && node.type !== 'LogicalExpression' ? hook('condition', text) : text
  }
  return rewrite(parse(source, { ecmaVersion: 'latest', sourceType: 'module' }), {}, {})
}

/**
 * Returns the code of an expression that has mutants, or undefined for any other node.
 * @param {Node} node @param {Node} parent @param {{ inFunction?: boolean, inChain?: boolean | undefined }} scope
 * @param {{ hook(kind: string, ...args: string[]): string, textOf(child: Node): string, whole(): string }} code
 */
function mutate(node, parent, { inFunction, inChain }, { hook, textOf, whole }) {
  if (node.regex) return hook('pattern', whole())
  if (!inFunction) return node.type === 'NewExpression' && whole().endsWith('new Map()') ? hook('cache', whole()) : undefined
  const isBound = /^[<>]=?$/.test(parent.operator ?? '')
  if (isBound && (node.type === 'Literal' || node.type === 'Identifier')) return undefined
  if (node.type === 'TemplateLiteral' || (node.type === 'Literal' && node.value !== null)) return hook('literal', whole())
  if (node.type === 'BinaryExpression' && /^[<>]=?$/.test(node.operator))
    return hook('compare', `'${node.operator}'`, textOf(node.left), textOf(node.right))
  if (node.type === 'BinaryExpression' && /^[=!]==$/.test(node.operator))
    return `(${node.operator === '!==' ? '!' : ''}${hook('equal', textOf(node.left), textOf(node.right))})`
  if (node.type === 'MemberExpression' && node.computed && CONSTANT.test(node.object.name ?? '') && !node.optional)
    return `${node.object.name}[${hook('key', node.object.name, textOf(node.property))}]`
  if (node.type === 'Identifier' && CONSTANT.test(node.name) && /Binary|Call/.test(parent.type) && parent.callee !== node)
    return hook('literal', node.name)
  if (node.type !== 'CallExpression' || inChain) return undefined
  const { name, object, property, computed } = node.callee
  const method = computed ? '' : (property?.name ?? '')
  const args = () => node.arguments.map(textOf)
  if (name?.startsWith('compare') && node.arguments.length === 2) return hook('order', name, ...args())
  if (object?.name === 'Math' && /^(min|max|floor|ceil|round|trunc|abs)$/.test(method)) return hook('math', `'${method}'`, ...args())
  if (/^(has|includes|get|indexOf)$/.test(method) && CONSTANT.test(object.name ?? '') && node.arguments.length === 1)
    return `${object.name}.${method}(${hook('key', object.name, ...args())})`
  return OPTIONAL_CALLS.test(method) ? hook('call', textOf(object), `'${method}'`, ...args()) : undefined
}

/** @param {string} root @param {string[]} sites gets a description of each hook, at its number @returns {import('esbuild').Plugin} */
export const instrumentBricks = (root, sites) => ({
  name: 'instrument-bricks',
  setup({ onLoad }) {
    onLoad({ filter: /\.ts$/ }, ({ path: file }) => {
      const name = path.relative(root, file)
      if (!name.startsWith(`bricks${path.sep}`)) return undefined
      const { code } = transformSync(readFileSync(file, 'utf8'), { loader: 'ts', charset: 'utf8' })
      return { contents: instrument(code, (snippet) => sites.push(`${name}: ${snippet}`) - 1), loader: 'js' }
    })
  },
})
