import type { Brick } from '../../../bricks/kit'

/** Returns the advice for workers whose values differ. Each agree brick has its own, because their settings differ. */
export const disagreementRemedy = (brick?: Pick<Brick, 'agreement'>): string => brick?.agreement?.remedy ?? 'Use sources that differ less.'
