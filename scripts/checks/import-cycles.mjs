const TEST_FILE = /\.(test|fixture)\./

/** @typedef {{ source: string, dependencies: { resolved: string }[] }} Module */

/**
 * Finds cycles by depth-first search. It follows each edge once, so it reports at least one of several cycles that overlap.
 * @param {Map<string, Map<string, string>>} edges for each node, its targets with a label for each edge
 * @returns {string[][]} the labels along each cycle
 */
function findCycles(edges) {
  const visited = new Set()
  /** @param {string} node @param {{ node: string, label: string }[]} trail the edges that led here @returns {string[][]} */
  function visit(node, trail) {
    const start = trail.findIndex((step) => step.node === node)
    if (start >= 0) return [trail.slice(start).map(({ label }) => label)]
    if (visited.has(node)) return []
    visited.add(node)
    return [...(edges.get(node) ?? [])].flatMap(([next, label]) => visit(next, [...trail, { node, label }]))
  }
  return [...edges.keys()].sort().flatMap((node) => visit(node, []))
}

/**
 * Finds import cycles between files. The `circular` rule of dependency-cruiser searches again for every import, which doubles its time.
 * @param {Module[]} modules @returns {string[]} one line for each cycle
 */
export function findFileCycles(modules) {
  const imports = new Map(
    modules.map(({ source, dependencies }) => [source, new Map(dependencies.map(({ resolved }) => [resolved, source]))]),
  )
  return findCycles(imports).map((files) => `no-cycle: ${[...files, files[0]].join(' → ')}`)
}

/**
 * Finds import cycles between the subfolders of `parent`. A file directly in `parent` counts as a folder of its own, and so does each
 * folder of `_features`. Tests are ignored, which dependency-cruiser's own folder rules cannot do.
 * @param {Module[]} modules @param {string} parent
 * @returns {string[]} one line for each cycle, with an example of each of its imports
 */
export function findFolderCycles(modules, parent) {
  const relative = (/** @type {string} */ file) => file.slice(parent.length + 1)
  const folderOf = (/** @type {string} */ file) => /^(?:_features\/)?[^/]+/.exec(relative(file))?.[0] ?? ''
  const isInside = (/** @type {string} */ file) => file.startsWith(`${parent}/`) && !TEST_FILE.test(file)

  /** For each folder, the folders that it imports, each with one example. @type {Map<string, Map<string, string>>} */
  const imports = new Map()
  for (const { source, dependencies } of modules.filter(({ source }) => isInside(source))) {
    const targets = imports.get(folderOf(source)) ?? new Map()
    imports.set(folderOf(source), targets)
    for (const { resolved } of dependencies)
      if (isInside(resolved) && folderOf(resolved) !== folderOf(source))
        targets.set(folderOf(resolved), `${relative(source)} → ${relative(resolved)}`)
  }

  return findCycles(imports).map((examples) => `no-folder-cycle in ${parent}: ${examples.join(', ')}`)
}
