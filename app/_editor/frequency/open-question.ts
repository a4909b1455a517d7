/** The code of the step that an open question is. The question shows that itself, so the inspector does not list it again. */
export const OPEN_QUESTION = 'frequency_unanswered'
