/** Where letters and digits take turns, or a capital follows a small letter and begins no word. */
const TURN = /\d(?=[A-Za-z])|[A-Za-z](?=\d)|[a-z](?=[A-Z](?![a-z]{2}))/g

/** How little a text looks like words, numbers and dates: those have two turns at most, a key one for every two or three signs. */
export const disorderOf = (text: string): number => text.match(TURN)?.length ?? 0
