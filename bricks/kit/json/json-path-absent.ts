import { type JSONPathQuery, jsonpath } from 'json-p3'

const { FilterQuery, FunctionExtension, InfixExpression, LogicalExpression, PrefixExpression, RelativeQuery } = jsonpath.expressions
const { FilterSelector, IndexSelector, NameSelector } = jsonpath.selectors

type Filter = jsonpath.selectors.FilterSelector
type Expression = jsonpath.expressions.FilterExpression
type Query = jsonpath.expressions.FilterQuery

/** A field whose absence lets an item pass a filter, as with `@.status != "cancelled"`. */
export interface AbsentField {
  /** Its name, such as `status` or `invoice.status`. */
  name: string
  /** Its place in each selected item. It is absent if the filter tests something else, such as the items’ parent. */
  keys?: readonly (string | number)[]
  /** Whether the filter asks for items without it, as `!@.cancelled` does. */
  isWanted: boolean
  /** The same filter, but rejecting the items without the field. It is absent if that would reject items that are wanted. */
  stricter?: string
}

/** Returns the fields whose absence lets an item pass a filter of the query, which has the text `path`. */
export function absentFieldsOf({ segments }: JSONPathQuery, path: string): AbsentField[] {
  return segments.flatMap((segment) =>
    segment.selectors.flatMap((filter) => (filter instanceof FilterSelector ? fieldsOf(filter, segment === segments.at(-1), path) : [])),
  )
}

function fieldsOf(filter: Filter, isLast: boolean, path: string): AbsentField[] {
  const top = filter.expression.expression
  const suspects = testsIn(top, true).flatMap(({ test, wanted }) =>
    resultWithout(test, filter) === !wanted ? [] : queriesIn(test).map((query) => ({ query, name: nameOf(query), isBare: query === test })),
  )
  return suspects.flatMap(({ query, name }, at) => {
    if (name === '' || suspects.findIndex((other) => other.name === name) < at || passesWithout(top, name, filter) === false) return []
    const keys = keysOf(query)
    const isWanted = suspects.some((other) => other.name === name && other.isBare && other.query.path.singularQuery())
    // `&&` binds tighter than `||`, and an alternative may be meant for the items without the field.
    const canRequire = !isWanted && query.path.singularQuery() && !(top instanceof InfixExpression && top.operator === '||')
    const start = filter.token.index + 1
    return {
      ...{ name, isWanted },
      ...(isLast && keys.length > 0 && { keys }),
      ...(canRequire && { stricter: `${path.slice(0, start)}${query.toString()} && ${path.slice(start).trimStart()}` }),
    }
  })
}

/** Returns the comparisons, existence tests and function calls of a condition, each with the result that helps an item to pass. */
function testsIn(expression: Expression, wanted: boolean): { test: Expression; wanted: boolean }[] {
  if (expression instanceof PrefixExpression) return testsIn(expression.right, !wanted)
  const isLogical = expression instanceof InfixExpression && expression.logical
  return isLogical ? [expression.left, expression.right].flatMap((side) => testsIn(side, wanted)) : [{ test: expression, wanted }]
}

function queriesIn(test: Expression): Query[] {
  if (test instanceof InfixExpression) return [test.left, test.right].flatMap(queriesIn)
  if (test instanceof FunctionExtension) return test.args.flatMap(queriesIn)
  return test instanceof FilterQuery ? [test] : []
}

/** Returns the result of a test if one of its fields is absent, or undefined if that depends on its other field. */
function resultWithout(test: Expression, { environment }: Filter): boolean | undefined {
  const withoutAny = new LogicalExpression(test.token, test).evaluate({ environment, currentValue: {}, rootValue: {} })
  const withoutOne = test instanceof InfixExpression && test.operator === '!='
  return queriesIn(test).length === 1 || withoutAny === withoutOne ? withoutAny : undefined
}

/** Evaluates a condition for an item without this field, in three-valued logic: undefined means that other fields decide. */
function passesWithout(expression: Expression, name: string, filter: Filter): boolean | undefined {
  if (expression instanceof PrefixExpression) {
    const inner = passesWithout(expression.right, name, filter)
    return inner === undefined ? undefined : !inner
  }
  if (expression instanceof InfixExpression && expression.logical) {
    const sides = [expression.left, expression.right].map((side) => passesWithout(side, name, filter))
    const decisive = expression.operator === '||'
    return sides.includes(decisive) ? decisive : sides.includes(undefined) ? undefined : !decisive
  }
  return queriesIn(expression).some((query) => `${nameOf(query)}.`.startsWith(`${name}.`)) ? resultWithout(expression, filter) : undefined
}

/** Returns the names and indices with which a query on an item starts. For `@.flags[*]`, that is `flags`. */
function keysOf(query: Query): (string | number)[] {
  const keys: (string | number)[] = []
  for (const segment of query instanceof RelativeQuery ? query.path.segments : []) {
    const [only, other] = segment.selectors
    const key = only instanceof NameSelector ? only.name : only instanceof IndexSelector ? only.index : undefined
    if (key === undefined || other || segment.toString().startsWith('..')) break
    keys.push(key)
  }
  return keys
}

/** The item itself has no name, and is never absent. */
const nameOf = (query: Query): string => (query.path.segments.length === 0 ? '' : keysOf(query).join('.') || query.toString())
