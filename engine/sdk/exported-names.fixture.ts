/**
 * Returns the names that a TypeScript module or declaration file exports, of both values and types.
 * @throws if it has a default export or `export *`, whose names its text does not show
 */
export function exportedNames(source: string): string[] {
  if (/^export (type )?\*|^export default/m.test(source)) throw new Error('An entry point of the SDK must name each of its exports.')
  const listed = [...source.matchAll(/^export (?:type )?\{([^}]*)\}/gm)].flatMap(([, list = '']) => list.match(/\w+(?=\s*(,|$))/g) ?? [])
  const declared = [...source.matchAll(/^export (?:\w+ )+?(\w+)(?=[<(:]| =| \{| extends)/gm)].flatMap(([, name]) => name ?? [])
  return [...new Set([...listed, ...declared])].sort()
}
