/** Gives a reason a capital letter and a full stop. */
export const asSentence = (text = ''): string => text.charAt(0).toUpperCase() + text.slice(1).replace(/[^.!?]$/, '$&.')
