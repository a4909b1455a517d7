import { type JSONPathNode, type JSONPathQuery, type JSONValue, jsonpath } from 'json-p3'
import { filtersIn, keysOf, queriesIn, readsRoot } from './json-path-conditions'

const { InfixExpression, LogicalExpression, NumberLiteral, RelativeQuery, StringLiteral } = jsonpath.expressions
const { FilterQuery, FunctionExtension, PrefixExpression } = jsonpath.expressions
const { FilterSelector, NameSelector, WildcardSelector } = jsonpath.selectors

type Filter = jsonpath.selectors.FilterSelector
type Expression = jsonpath.expressions.FilterExpression

/** A field that a filter compares, and why the comparison says nothing about the item. */
export interface UndecidedField {
  /** The path below the item, such as `.balance`. */
  path: string
  problem: 'is missing' | 'is not a number'
}

/**
 * Returns the missing or mistyped field that keeps a filter from deciding on an item. RFC 9535 rejects such an item silently. An optional
 * label is often absent, so an equality test counts only if `hasValue` is false, which means that the item also lacks the field to be
 * selected.
 */
export function findUndecidedField(filter: Filter, list: JSONPathNode, item: JSONValue, hasValue: boolean): UndecidedField | undefined {
  const context = { environment: filter.environment, currentValue: item, rootValue: list.root }
  const passes = (expression: Expression) => new LogicalExpression(expression.token, expression).evaluate(context)
  function visit(expression: Expression): UndecidedField | undefined {
    if (expression instanceof LogicalExpression) return visit(expression.expression)
    if (!(expression instanceof InfixExpression) || passes(expression)) return undefined
    const sides = [expression.left, expression.right]
    if (expression.logical) {
      // One side that is decidedly false rejects the item on purpose, as in `@.balance && @.balance > 0`.
      const undecided = sides.filter((side) => !passes(side)).map(visit)
      return undecided.every(Boolean) ? undecided[0] : undefined
    }
    const query = sides.find((side) => side instanceof RelativeQuery)
    const literal = sides.find((side) => side instanceof NumberLiteral || side instanceof StringLiteral)
    if (!query || !literal) return undefined
    const [value] = query.evaluate(context).values()
    const path = query.toString().slice(1)
    if (!/[<>]/.test(expression.operator)) return value === undefined && !hasValue ? { path, problem: 'is missing' } : undefined
    if (value === undefined || value === null) return { path, problem: 'is missing' }
    return literal instanceof NumberLiteral && typeof value !== 'number' ? { path, problem: 'is not a number' } : undefined
  }
  return visit(filter.expression)
}

/** Returns the fields that a query’s filters read from an item. For `@.a.b`, that is `a`. */
export function filteredFieldsOf({ segments }: JSONPathQuery): string[] {
  return segments.flatMap(({ selectors }) => selectors.flatMap((each) => (each instanceof FilterSelector ? fieldsIn(each.expression) : [])))
}

/** Whether a query selects whole items of a list, and its filters read them only by the names of their fields. */
export function selectsItemsByName({ segments }: JSONPathQuery): boolean {
  const [only, other] = segments
  if (!only || other || only.toString().startsWith('..')) return false
  const tests = filtersIn(only).map(({ expression }) => expression.expression)
  return tests.every((test) => !readsRoot(test) && queriesIn(test).every((query) => typeof keysOf(query)[0] === 'string'))
}

/**
 * Writes a query in one notation, with a wildcard in place of the filter that selects its matches. A filter before another list stays,
 * because it chooses that list, as in `$.sheets[?@.name == "jan"].rows[*]`.
 */
export function unfilteredPathOf({ segments }: JSONPathQuery): string {
  const isDescendant = (segment: JSONPathQuery['segments'][number]) => segment.toString().startsWith('..')
  const rowsAt = segments.findLastIndex(
    (segment) => isDescendant(segment) || !segment.selectors.every((each) => each instanceof NameSelector),
  )
  const texts = segments.map((segment, at) => {
    const text = segment.toString({ form: 'canonical' })
    const takesAnyItem = segment.selectors.every((each) => each instanceof FilterSelector || each instanceof WildcardSelector)
    if (at !== rowsAt || !takesAnyItem) return text
    return isDescendant(segment) ? '..[*]' : '[*]'
  })
  return `$${texts.join('')}`
}

function fieldsIn(expression: Expression): string[] {
  if (expression instanceof LogicalExpression) return fieldsIn(expression.expression)
  if (expression instanceof InfixExpression) return [expression.left, expression.right].flatMap(fieldsIn)
  if (expression instanceof PrefixExpression) return fieldsIn(expression.right)
  if (expression instanceof FunctionExtension) return expression.args.flatMap(fieldsIn)
  if (!(expression instanceof FilterQuery)) return []
  const names = expression.path.segments.map(({ selectors }) =>
    selectors.flatMap((each) => (each instanceof NameSelector ? [each.name] : [])),
  )
  return [...(names.find(({ length }) => length > 0) ?? []), ...filteredFieldsOf(expression.path)]
}
