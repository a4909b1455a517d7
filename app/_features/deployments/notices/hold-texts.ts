/** The texts of a held value’s notice. */
export const holdTexts = {
  lead: 'A value is held.',
  jump: (value: string, reference: string) => `${value} is too far from the last written value, ${reference}.`,
  untilAccepted: 'Check the source, and accept the value if it is right.',
  untilReleased: (time: string) => `If it lasts, it is written from ${time}. Check the source before then.`,
  accepted: 'The owner has accepted it, so the next run writes it.',
  accept: 'Accept value',
  unsaved: 'The value is accepted, but the workflow does not have the new settings',
}
