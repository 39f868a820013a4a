import type { Figure } from '../values/figures.ts'

/** A figure in its clause. */
export type FigureContext = {
  figure: Figure
  unit: string
  before: string
  after: string
  clause: string
  /** The remainder of the sentence, after the clause. */
  rest: string
  /** The clause is in a goals section, or follows a word of intent such as 力争. */
  intended: boolean
}

/** A test checks that each rule is the first of its list to match its `example`. */
export type FigureRule = { name: string; example: string; matches: (context: FigureContext) => boolean }

export function figureContextOf(
  figure: Figure,
  clause: string,
  rest: string,
  intended: boolean,
): FigureContext {
  const [before, after] = [clause.slice(0, figure.start), clause.slice(figure.end)]
  return { figure, unit: figure.unit ?? '', before, after, clause, rest, intended }
}

export const isBounded = ({ comparator }: Figure): boolean => comparator === '>=' || comparator === '<='
export const isUnbounded = ({ comparator }: Figure): boolean => comparator === '=' || comparator === 'about'
