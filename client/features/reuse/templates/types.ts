export type TemplateName = 'blank' | 'school' | 'company' | 'house' | 'street' | 'congress' | 'sample'

/** One text for each template; {year} is the year that the plan is for. */
export type TemplateTexts = Record<TemplateName, string>
