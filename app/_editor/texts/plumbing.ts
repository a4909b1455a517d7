/** The notices for what the editor adds to an edit. They load with the compiler. */
export const plumbingTexts = {
  triggerAdded: (trigger: string) => `Added ${trigger} to start the workflow, until you add a trigger of your own.`,
  triggerRequired: (trigger: string, brick: string) => `The workflow now starts on ${trigger}, because ${brick} needs it.`,
  triggerReplaced: (own: string, automatic: string) => `${own} now starts the workflow, instead of the ${automatic} that the editor added.`,
  triggerOutputLost: (port: string, reader: string) => `The new trigger has no “${port}”, so ${reader} needs another value.`,
  agreementAdded: (agreement: string, source: string) => `Added ${agreement}, so that the workers agree on one value from ${source}.`,
  agreementShared: (reader: string, agreement: string) => `${reader} reads from ${agreement}, because it needs the agreed value.`,
  agreementReplaced: (own: string, automatic: string) => `Your ${own} replaces the ${automatic} that the editor added.`,
  agreementMadeExact: (old: string, now: string, source: string) =>
    `Changed ${old} to ${now} for ${source}, because an id, an amount to pay or a text must match exactly.`,
  agreementChanged: (old: string, now: string, source: string) =>
    `Changed ${old} to ${now} for ${source}, which suits the value as it is now used.`,
  checksReleased: (reader: string, checks: string) =>
    `${reader} no longer requires that ${checks}, because that could refuse the event that you wait for.`,
  waitAdded: (wait: string, reader: string, value: string) => `Added ${wait}, so that ${reader} waits while ${value} is empty.`,
  stillEmpty: (value: string) => `Waiting, because ${value.slice(0, 100)} is still empty.`,
  wireRemoved: (port: string, brick: string) => `Removed the wire to “${port}”, which ${brick} no longer has.`,
  wireAdded: (source: string, port: string, brick: string) => `Connected ${source} to “${port}” of ${brick}.`,
}
