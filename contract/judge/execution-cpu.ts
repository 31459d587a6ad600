/** The CPU time that one execution may take. A whole verdict may take more. */
export const executionCpuMs = 5_000;
