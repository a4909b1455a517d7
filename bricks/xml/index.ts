import { type ConfigIssue, defineBrick, type ExecuteContext, Fault, orMissing, type PortValues, passMissing } from '../kit'
import { describeSelection, fieldName } from '../kit/confirmed/describe'
import { openXml } from '../kit/confirmed/open-xml'
import {
  checkConfirmed,
  confirmedCardRows,
  confirmedOutputs,
  confirmedReader,
  namingEmptyResponse,
  unlessConfirmed,
} from '../kit/confirmed/reader'
import { readDocument } from '../kit/documents/xml-document'
import { readingOf } from '../kit/reading'
import { documentText, fieldOutputs, fieldType } from '../kit/text-fields'
import { manualConfig, type XmlConfig, xmlConfig } from './config'
import { migrate } from './migrate'
import { parsePath } from './path'
import { selectFromDocument } from './select'
import { parseTimePath } from './times'

const AS_DECIMAL = { as: ['decimal'] }

export default defineBrick({
  id: 'xml',
  version: 4,
  migrate,
  kind: 'transform',
  title: 'XML',
  summary: 'Reads a value or a list of values from XML text, by path.',
  keywords: ['xpath', 'rss', 'atom', 'soap', 'element', 'attribute', 'parse'],
  icon: 'code',
  needs: [],
  config: xmlConfig,
  settingConditions: unlessConfirmed(manualConfig, { unit: AS_DECIMAL, fillValues: AS_DECIMAL, decimalMark: AS_DECIMAL }),
  data: {
    parsedFormat: 'XML',
    settingRoles: (config) => ({ content: config }),
    rowChoice: ({ path, take, empty, fillValues, confirmed }) =>
      confirmed || path === ''
        ? undefined
        : {
            filter: (path.match(/\[[^\]]*\]/g) ?? []).join('').replace(/[\s'"]/g, ''),
            take,
            skips: empty === 'skip' || fillValues === 'leave-out',
            field: path.replace(/\[[^\]]*\]/g, (filter) => (filter.includes('=') ? filter : '')),
            timeSetting: 'timePath',
          },
    outputName: ({ confirmed }) => confirmed && fieldName(confirmed.value.path),
  },
  inputs: { value: { title: 'Text', accepts: orMissing(['text']) } },
  outputs: ({ config, inputs }) =>
    config.confirmed ? confirmedOutputs(config.confirmed, inputs.value) : fieldOutputs(inputs.value, typeOf(config), hasTime(config)),
  check({ config }) {
    if (config.confirmed) return checkConfirmed(config.confirmed, config, manualConfig)
    return [...checkPath(config.path, parsePath, 'path'), ...checkPath(config.timePath, parseTimePath, 'timePath')]
  },
  summaryPhrase({ path, confirmed }) {
    if (confirmed) return `read ${describeSelection(confirmed)}`
    return path === '' ? 'read the XML as JSON' : `read ${path} from the XML`
  },
  editor: {
    autoWireHints: { aside: ['time'] },
    subtitle: ({ path, confirmed }) => (confirmed ? describeSelection(confirmed) : path || 'The whole document'),
    rows(config) {
      if (config.confirmed) return confirmedCardRows(config.confirmed)
      return [
        { label: 'Path', value: config.path || 'whole document' },
        { label: 'Read as', value: typeOf(config) },
      ]
    },
  },
  codes: {
    not_xml: {
      title: 'Not valid XML',
      cause: 'The text is a web page or another format, is malformed or truncated, or uses an entity that a DTD defines.',
      remedy: 'Open the source in a browser, and check the line that the message names.',
    },
  },
  execute(context) {
    const { config, inputs } = context
    const missing = passMissing(inputs.value, 'value', ...(hasTime(config) ? ['time'] : []))
    return missing ?? namingEmptyResponse(inputs.value, () => read(context))
  },
})

function read(context: ExecuteContext<XmlConfig, never>): PortValues {
  const { config, inputs } = context
  const text = documentText(inputs.value)
  if (config.confirmed) return confirmedReader(config.confirmed, context)(openXml(text))
  return selectFromDocument(readDocument(text), config, readingOf(context))
}

const typeOf = (config: XmlConfig): string => (config.path === '' ? 'json' : fieldType(config))

const hasTime = ({ path, timePath, confirmed }: XmlConfig): boolean =>
  confirmed ? Boolean(confirmed.time) : path !== '' && Boolean(timePath)

function checkPath(text: string | undefined, parse: (text: string) => unknown, path: string): ConfigIssue[] {
  try {
    if (text) parse(text)
    return []
  } catch (error) {
    const { code, message, remedy } = Fault.from(error)
    return [{ code, message: `${message} ${remedy}`, path }]
  }
}
