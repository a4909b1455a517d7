import { type Brick, type BrickKind, type BrickRow, lacksRequiredSetting, outputTypes, readSettings } from '@/bricks/kit'
import { brickLabel, type GraphNode, inputValues, type NodeView, portLabel } from '@/engine/core'
import { cardRows } from './card-rows'
import { definitionOf, hasKind, inputsOf } from './custom-bricks'
import type { Point } from './geometry'
import type { Zone } from './marks/zone-mark'
import { fromValidSettings } from './valid-settings'

/** A port as it is drawn. */
export interface PortLayout {
  id: string
  /** The type string that the port outputs or accepts. */
  type: string
  side: 'left' | 'right' | 'top' | 'bottom'
  /** The middle of its glyph, from the brick’s top left. */
  x: number
  y: number
  optional: boolean
  wired: boolean
  /** The port’s label. */
  title: string
  /** Set for an unused optional input that is shown only while its brick is pointed at or selected, or a wire could end at it. */
  isIdle?: true | undefined
}

/** A brick’s layout: everything the canvas needs to render it. The same measurements position its ports, wires and zone. */
export interface BrickLayout {
  /** The brick’s name, or else its title. */
  title: string
  /** What the brick is set to do. It starts with the title if the brick has a name. */
  subtitle: string
  icon: string | undefined
  kind: BrickKind | 'unknown'
  /** Whether it is an instance of a custom brick. */
  isCustom: boolean
  /** Set for an agree brick that takes one worker’s value, so that nothing says that the workers agree. */
  isUnverified?: true | undefined
  rows: readonly BrickRow[]
  /** For a scheduled trigger, returns the next due time after `afterMs`, in Unix ms. It is shown instead of the rows. */
  nextDue?: ((afterMs: number) => number | null) | undefined
  /** The height of the body in rows, including an agree brick’s committee. */
  bodyRows: number
  /** The height of the rows of ports between the header and the body, px. */
  portsHeight: number
  ports: readonly PortLayout[]
  zone: Zone | undefined
  /** Whether every honest worker has the same values at its outputs. */
  agreed: boolean
  /** Whether the brick has a footer with the last run’s outcome. */
  ran: boolean
  width: number
  height: number
}

/** Sizes of the parts of a brick, px: header, body and port rows, the paddings around them, the footer after a run. */
export const SIZE = { header: 48, row: 21, port: 24, pad: 4, footer: 27, signals: 22, narrow: 178, wide: 226 } as const

/** The height of an agree brick’s committee, in rows. */
const COMMITTEE_ROWS = 2
/** A brick with more optional inputs than this has no rows for those that are unused. */
const MAX_OPTIONAL_INPUTS = 2

/** The ports of a node that have wires. They are drawn even if the brick no longer has them, so that its wires stay visible. */
export interface UsedPorts {
  inputs: readonly string[]
  outputs: readonly string[]
}

/** The compiler’s view of a brick. `firstRow` says what follows from the whole graph, such as how often a call happens. */
export interface CardView extends NodeView {
  firstRow?: BrickRow | undefined
}

/** Computes a brick’s layout. `view` is the compiler’s view of the brick, and `ran` adds the footer with the last run’s outcome. */
export function brickLayoutOf(
  node: GraphNode,
  brick: Brick | undefined,
  view: CardView | undefined,
  used: UsedPorts,
  ran: boolean,
): BrickLayout {
  const parsed = brick && readSettings(brick, node.config)
  const config: unknown = parsed?.success ? parsed.data : undefined
  // A missing required setting is parsed with an example value, which the brick must not display as if the user had set it.
  const isIncomplete = brick !== undefined && lacksRequiredSetting(brick, node.config)
  const fromConfig = <T>(compute: ((config: never) => T) | undefined, otherwise: T): T => {
    if (config === undefined || !compute || isIncomplete) return otherwise
    try {
      return compute(config as never)
    } catch {
      // A brick may throw when it describes invalid settings. The compiler reports those.
      return otherwise
    }
  }
  const definition = definitionOf(brick)
  const nodeView = brick ? (view ?? guessView(brick, config)) : undefined
  const nextDue = config === undefined ? undefined : scheduleOf(brick, config)
  // A value typed into an input has no wire, so it is shown as a row.
  const inlineValueRows = Object.entries(inputValues(node)).flatMap(([port, value]): BrickRow[] => {
    const input = used.inputs.includes(port) ? undefined : nodeView?.inputs[port]
    return input ? [{ label: input.title, value }] : []
  })
  const description = brick ? (fromConfig(brick.editor?.subtitle, undefined) ?? partialSubtitle(brick, node)) : `version ${node.version}`
  const settingRows = brick ? cardRows(node, brick, [...inlineValueRows, ...fromConfig(brick.editor?.rows, [])], description) : []
  const rows = nextDue ? [NEXT_RUN_PLACEHOLDER] : [...(view?.firstRow ? [view.firstRow] : []), ...settingRows]
  const inputs = [
    ...Object.entries(nodeView?.inputs ?? {}).map(([id, port]) => ({
      id,
      type: port.wired ?? port.accepts.find((type) => type !== 'any') ?? 'json',
      optional: port.optional,
      title: portLabel(id, port),
    })),
    ...used.inputs
      .filter((id) => !nodeView?.inputs[id])
      .map((id) => ({ id, type: id === 'run' ? 'signal' : 'json', optional: false, title: portLabel(id) })),
  ]
  const outputs = [
    ...Object.entries(nodeView?.outputs ?? {}).map(([id, type]) => ({
      id,
      type,
      optional: false,
      title: definition?.outputs.find(({ name }) => name === id)?.label || portLabel(id),
    })),
    ...used.outputs
      .filter((id) => !nodeView?.outputs[id])
      .map((id) => ({ id, type: id === 'run' ? 'signal' : 'json', optional: false, title: portLabel(id) })),
  ]
  const isSignal = ({ type }: { type: string }) => type === 'signal'
  const isUnused = ({ id, optional }: { id: string; optional: boolean }) => optional && !used.inputs.includes(id)
  // Warnings ask for a wire to the signal input of a write or message, so there it is always shown.
  const writes = hasKind(brick, 'settle', 'effect')
  const signalsIn = inputs.filter(isSignal).map((port) => (isUnused(port) && !writes ? { ...port, isIdle: true as const } : port))
  const allDataIn = inputs.filter((port) => !isSignal(port))
  const hasManyOptional = allDataIn.filter(({ optional }) => optional).length > MAX_OPTIONAL_INPUTS
  const dataIn = allDataIn.filter((port) => !(hasManyOptional && isUnused(port)))
  const idleIn = allDataIn.filter((port) => !dataIn.includes(port)).map((port) => ({ ...port, isIdle: true as const }))
  // Most writes have no steps after them, so their cards only grow by the result’s values once one of its outputs is wired.
  const hidesValues = brick?.kind === 'settle' && definition === undefined && used.outputs.length === 0
  const dataOut = hidesValues ? [] : outputs.filter((port) => !isSignal(port))
  const signalsOut = outputs.filter(isSignal)
  const portRows = Math.max(dataIn.length, dataOut.length)
  const bodyRows = rows.length + (brick?.kind === 'agree' ? COMMITTEE_ROWS : 0)
  const signalsHeight = signalsOut.length > 0 ? SIZE.signals : 0
  const contentHeight = sectionHeight(portRows, SIZE.port) + sectionHeight(bodyRows, SIZE.row) + signalsHeight
  const inputsHeight = sectionHeight(dataIn.length + idleIn.length, SIZE.port)
  const height = SIZE.header + Math.max(contentHeight, inputsHeight) + (ran ? SIZE.footer : 0)
  const title = brickLabel(node, brick)
  const subtitle = [node.name !== undefined && (brick?.title ?? node.brick), description].filter(Boolean).join(' · ')
  const labelsOf = (ports: typeof outputs) => ports.map((port) => port.title)
  // Three spaces reserve room for the badge that marks a custom brick.
  const width = widthFor(definition ? `${title}   ` : title, subtitle, rows, labelsOf(dataIn), labelsOf(dataOut))
  // Ports come right below the header, so that wires run straight between bricks at one height, whatever their bodies show.
  const row = (index: number) => SIZE.header + SIZE.pad + index * SIZE.port + SIZE.port / 2
  const spread = (index: number, count: number) => spreadSignals(width, index, count)
  const positionPort =
    (side: PortLayout['side'], names: readonly string[], at: (index: number, count: number) => Point) =>
    (port: Omit<PortLayout, 'x' | 'y' | 'side' | 'wired'>, index: number, all: readonly unknown[]): PortLayout => ({
      ...port,
      side,
      wired: names.includes(port.id),
      ...at(index, all.length),
    })
  return {
    title,
    subtitle,
    icon: brick?.icon,
    kind: brick?.kind ?? 'unknown',
    isCustom: definition !== undefined,
    isUnverified: brick?.agreement?.isUnverified,
    rows,
    nextDue,
    bodyRows,
    portsHeight: sectionHeight(portRows, SIZE.port),
    ports: [
      ...signalsIn.map(positionPort('top', used.inputs, (index, count) => ({ x: spread(index, count), y: 0 }))),
      ...[...dataIn, ...idleIn].map(positionPort('left', used.inputs, (index) => ({ x: 0, y: row(index) }))),
      ...dataOut.map(positionPort('right', used.outputs, (index) => ({ x: width, y: row(index) }))),
      ...signalsOut.map(positionPort('bottom', used.outputs, (index, count) => ({ x: spread(index, count), y: height }))),
    ],
    zone: zoneOf(brick, view),
    agreed: view?.agreed ?? false,
    ran,
    width,
    height,
  }
}

const sectionHeight = (rows: number, rowHeight: number): number => (rows > 0 ? 2 * SIZE.pad + rows * rowHeight : 0)

/** Spreads signal ports along an edge. They are a multiple of the grid from its centre, so that a wire to the brick below can run straight. */
function spreadSignals(width: number, index: number, count: number): number {
  const pitch = Math.floor(width / count / 16) * 16 || width / count
  return Math.round(width / 2 + (index - (count - 1) / 2) * pitch)
}

/** A placeholder row that reserves room for the next due time, which the canvas keeps up to date. */
const NEXT_RUN_PLACEHOLDER: BrickRow = { label: 'Next', value: 'Mon 23 Nov, 09:00' }

/** Returns a trigger’s schedule. It is undefined for a trigger without one, and for one that only polls whether to start a run. */
function scheduleOf(brick: Brick | undefined, config: unknown): BrickLayout['nextDue'] {
  const trigger = brick?.trigger
  if (!trigger || trigger.wake) return undefined
  const next = (afterMs: number) => {
    try {
      return trigger.next(config as never, afterMs)
    } catch {
      // The compiler says what is wrong with the schedule.
      return null
    }
  }
  return next(0) === null ? undefined : next
}

/** Returns the label of a port that a layout draws. */
export function labelOfPort(brickLayout: BrickLayout | undefined, id: string, way: 'input' | 'output'): string {
  const isInput = ({ side }: PortLayout) => side === 'left' || side === 'top'
  return portLabel(
    id,
    brickLayout?.ports.find((port) => port.id === id && isInput(port) === (way === 'input')),
  )
}

/** The zone of a brick’s outputs, which says who sees them: each worker alone, the committee, or the chain. */
export function zoneOf(brick: Brick | undefined, view: NodeView | undefined): Zone | undefined {
  if (hasKind(brick, 'settle', 'effect')) return 'chain'
  if (hasKind(brick, 'agree') || view?.part === 'frontier' || view?.part === 'tail') return 'agreed'
  return brick && 'worker'
}

/** Ports of a brick that has not been compiled yet. */
function guessView(brick: Brick, config: unknown): NodeView | undefined {
  try {
    const settings = config ?? brick.config.parse({})
    const inputs = Object.fromEntries(
      Object.entries(inputsOf(brick, settings)).map(([id, { title, accepts, optional = false }]) => [id, { title, accepts, optional }]),
    )
    return { agreed: false, inputs, outputs: outputTypes(brick, settings, {}) }
  } catch {
    return undefined
  }
}

/** A width that fits the longest line. It is estimated from the characters, so that server, tests and browser get the same result. */
function widthFor(title: string, subtitle: string, rows: readonly BrickRow[], left: readonly string[], right: readonly string[]): number {
  const lines = [
    title.length * 7.2 + 64,
    subtitle.length * 6 + 58,
    ...rows.map(({ label, value, note }) => (note !== undefined ? SIZE.wide : label.length * 6.1 + Math.min(value.length, 22) * 6.7 + 40)),
    ...Array.from(
      { length: Math.max(left.length, right.length) },
      // Two labels in one row get half of it each.
      (_, at) => Math.max(left[at]?.length ?? 0, right[at]?.length ?? 0) * (left[at] && right[at] ? 12 : 6) + 32,
    ),
  ]
  // Widths grow in steps of two grid cells, which keeps the centres of bricks on the grid, so that signal wires run straight.
  const steps = Math.ceil((Math.max(...lines) - SIZE.narrow) / 16)
  return Math.min(SIZE.wide, SIZE.narrow + 16 * Math.max(0, steps))
}

/** The subtitle of a brick that has an invalid setting. It is empty if it depends on that setting. */
function partialSubtitle(brick: Brick, node: GraphNode): string {
  const subtitle = brick.editor?.subtitle
  return (subtitle && fromValidSettings(brick, node.config, subtitle)) ?? ''
}
