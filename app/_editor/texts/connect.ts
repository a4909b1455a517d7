/** Connecting bricks by keyboard, and why a wire is rejected. */
export const connectTexts = {
  connect: {
    title: (brick: string) => `Connect ${brick}`,
    output: 'From',
    target: 'To',
    placeholder: 'Search bricks and ports',
    nothing: 'No input in this workflow accepts this value. Add a brick, or choose another output.',
    noPorts: 'This brick has no port to connect yet. Complete its settings first.',
    done: 'Connected',
    outputPort: (port: string) => `Output ${port}`,
    inputPort: (port: string) => `Input ${port}`,
    connectedTo: (brick: string, port: string) => `Connected to ${brick}, ${port}.`,
  },
  wired: (from: string, to: string) => `Connected ${from}, to ${to}.`,
  displaced: {
    title: (brick: string) => `Replaced the wire from ${brick}`,
    text: 'An input accepts only one wire.',
    apart: (one: string, other: string) =>
      `An input accepts only one wire. One value is in ${one} and the other in ${other}. Convert one of them to use both.`,
    both: 'Use the median of both',
  },
  runsAfter: {
    title: (brick: string, source: string) => `${brick} now runs after ${source}`,
    sameSignal: (brick: string, source: string) => `${brick} now runs whenever ${source} does`,
    noValue: (port: string) => `It does not receive “${port}”.`,
  },
  refusedWire: 'Cannot connect',
  refusedWires: {
    itself: 'A brick cannot be connected to itself.',
    untyped: (port: string, brick: string) => `“${port}” has no type yet. Complete the settings of ${brick} first.`,
    noInput: (port: string) => `“${port}” is not an input.`,
    noPort: (brick: string, input: boolean, signal: boolean) =>
      `${brick} has no ${input ? 'input' : 'output'} for a ${signal ? 'signal' : 'value'}.${input && !signal ? ' Some bricks get inputs from their settings, such as a function’s parameters.' : ''}`,
    choosePort: 'This value may decide a payment. Drop the wire on the port that you mean.',
    noSignal: (source: string, brick: string) =>
      `${brick} has no input for this value, and ${source} has no signal that says when there is one. Add a Condition after ${source}, and connect its “True”.`,
    circle: 'This wire would create a cycle.',
  },
} as const
