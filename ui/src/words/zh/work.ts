// A small matter on a worker's phone: settling it, asking a mediator, closing it upon a department's answer.
export const zhWork = {
} as const;
