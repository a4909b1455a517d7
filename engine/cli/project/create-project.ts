import { appendFileSync, existsSync, lstatSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { Fault } from '../../../bricks/kit/fault'
import { IGNORED, PACKAGE_JSON, SOURCES } from './files'

/**
 * Writes a new project, and returns the files that it created or extended. An existing package.json is kept, and an existing .gitignore gets
 * the lines that it lacks. @throws {Fault} `project_exists`, `no_file`.
 */
export function createProject(project: string): string[] {
  const written: string[] = []
  const has = (name: string) => lstatSync(path.join(project, name), { throwIfNoEntry: false }) !== undefined
  try {
    const taken = Object.keys(SOURCES).filter(has)
    if (taken.length > 0)
      throw new Fault('project_exists', `Nothing was written, because ${project} already has ${taken.join(', ')}.`, {
        remedy: 'Name another folder, as in “phat init my-feed”.',
      })
    for (const [name, text] of Object.entries({ ...SOURCES, ...(!has('package.json') && { 'package.json': PACKAGE_JSON }) })) {
      mkdirSync(path.dirname(path.join(project, name)), { recursive: true })
      writeFileSync(path.join(project, name), text, { flag: 'wx' })
      written.push(name)
    }
    return extendGitignore(path.join(project, '.gitignore')) ? [...written, '.gitignore'] : written
  } catch (cause) {
    if (cause instanceof Fault) throw cause
    // Half a project would make the next attempt fail.
    for (const name of written) rmSync(path.join(project, name))
    throw new Fault('no_file', `The project cannot be written to ${project}: ${cause instanceof Error ? cause.message : String(cause)}`, {
      remedy: 'Check the path and its permissions.',
      cause,
    })
  }
}

function extendGitignore(file: string): boolean {
  const text = existsSync(file) ? readFileSync(file, 'utf8') : ''
  const missing = IGNORED.filter((line) => !text.split(/\r?\n/).includes(line))
  if (missing.length > 0) appendFileSync(file, `${/[^\n]$/.test(text) ? '\n' : ''}${missing.join('\n')}\n`)
  return missing.length > 0
}
