import { z } from 'zod'

/** The columns of a federation's table. A 职工之家 scheme is not the plan, nor its summary the 年终总结. */
export const Category = z.enum(['plan', 'half-year', 'year-end', 'scheme', 'scheme-summary'])
export type Category = z.infer<typeof Category>
