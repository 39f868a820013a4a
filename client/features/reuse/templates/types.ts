import type { AssociationName } from './associations.ts'

type TranslatedName = 'blank' | 'school' | 'company' | 'house' | 'street' | 'congress' | 'sample'
export type TemplateName = TranslatedName | AssociationName

/** One text for each template; {year} is the year that the plan is for. */
export type TemplateTexts = Record<TranslatedName, string>
