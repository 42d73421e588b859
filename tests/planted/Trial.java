package dev.hearsay.planted;

import dev.hearsay.experiment.fuzz.Failure;
import dev.hearsay.experiment.fuzz.Fuzzer;
import dev.hearsay.experiment.fuzz.RandomScenario;
import dev.hearsay.experiment.fuzz.SimulatorRunner;
import dev.hearsay.experiment.fuzz.SurvivableRunner;
import dev.hearsay.experiment.scenario.Scenario;
import dev.hearsay.experiment.scenario.ScenarioFile;
import dev.hearsay.experiment.survivable.SwitchedOff;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A run that can be repeated with and without a fault. */
sealed interface Trial {
    String FINDINGS = "simulator/experiment/src/test/resources/dev/hearsay/experiment/workload/findings";
    /** The default of {@code sim fuzz}, so that it makes the same scenarios. */
    int MEMBERS = 50;

    /** Returns the failure's message, or an empty text if the run passes. */
    String run(ClassLoader classes) throws ReflectiveOperationException;

    /** The trial that a line {@code Try} names. */
    static Trial named(String name, Fault fault, Path root) throws IOException {
        if (!fault.test().isEmpty()) {
            Fault.require(name.matches("seed -?\\d+"), "Try must be like 'seed 1'");
            return new OfTest(fault.test(), Long.parseLong(name.substring("seed ".length())));
        }
        if (name.endsWith(".yaml")) {
            Path beside = fault.patch().resolveSibling(name);
            Path finding = root.resolve(FINDINGS).resolve(name);
            return new OfScenario(Files.readString(Files.exists(beside) ? beside : finding));
        }
        Matcher drawn = Pattern.compile("seed (-?\\d+), (?:scenario|survivable run) (\\d+)").matcher(name);
        Fault.require(
                drawn.matches(), "Try must be like 'seed 1, scenario 17' or 'seed 1, survivable run 17', or a .yaml file");
        long seed = Long.parseLong(drawn.group(1));
        long place = Long.parseLong(drawn.group(2));
        return fault.survivable()
                ? new OfSurvivableRun(seed, place)
                : new OfScenario(RandomScenario.text(Fuzzer.number(seed, place), MEMBERS, List.of(fault.workload())));
    }

    record OfScenario(String text) implements Trial {
        @Override
        public String run(ClassLoader classes) throws ReflectiveOperationException {
            Method simulate = classes.loadClass(getClass().getName()).getMethod("simulate", String.class);
            return (String) simulate.invoke(null, text);
        }

        public static String simulate(String text) {
            Scenario scenario = ScenarioFile.read("scenario", text);
            return new SimulatorRunner()
                    .run(scenario, scenario.seed())
                    .failure()
                    .map(Failure::message)
                    .orElse("");
        }
    }

    record OfSurvivableRun(long seed, long place) implements Trial {
        @Override
        public String run(ClassLoader classes) throws ReflectiveOperationException {
            Method simulate = classes.loadClass(getClass().getName()).getMethod("simulate", long.class, long.class);
            return (String) simulate.invoke(null, seed, place);
        }

        public static String simulate(long seed, long place) {
            return new SurvivableRunner(SwitchedOff.listed())
                    .run(seed, place)
                    .failure()
                    .map(Failure::message)
                    .orElse("");
        }
    }

    /** A test without lifecycle methods, which takes its seed in any of the ways of {@code tests/seeds}. */
    record OfTest(String test, long seed) implements Trial {
        @Override
        public String run(ClassLoader classes) throws ReflectiveOperationException {
            Method method = method(classes);
            Constructor<?> constructor = method.getDeclaringClass().getDeclaredConstructor();
            method.setAccessible(true);
            constructor.setAccessible(true);
            PrintStream out = System.out;
            System.setOut(new PrintStream(OutputStream.nullOutputStream()));
            System.setProperty("hearsay.seed", Long.toString(seed));
            try {
                method.invoke(constructor.newInstance(), arguments(method));
                return "";
            } catch (InvocationTargetException e) {
                return e.getCause().toString().replaceAll("^[\\w.]+: (?=\\S)| ==> expected: <true>.*", "");
            } finally {
                System.clearProperty("hearsay.seed");
                System.setOut(out);
            }
        }

        private Object[] arguments(Method method) throws ReflectiveOperationException {
            Class<?>[] types = method.getParameterTypes();
            List<String> row = parts().subList(2, parts().size());
            Object[] arguments = new Object[types.length];
            for (int i = 0; i < types.length; i++) {
                arguments[i] = i < row.size() ? value(types[i], row.get(i)) : seedAs(types[i], method);
            }
            return arguments;
        }

        private static Object value(Class<?> type, String text) throws ReflectiveOperationException {
            return type.isEnum() ? type.getField(text).get(null) : Integer.valueOf(text);
        }

        /** Returns the class, the method, and the values of the row. */
        private List<String> parts() {
            return List.of(test.split("[#(), ]+"));
        }

        private Object seedAs(Class<?> type, Method method) throws ReflectiveOperationException {
            if (type == long.class) {
                return seed;
            }
            Method randomSeeds = type.getDeclaredMethod("of", Method.class);
            randomSeeds.setAccessible(true);
            return randomSeeds.invoke(null, method);
        }

        private Method method(ClassLoader classes) throws ClassNotFoundException {
            return Stream.of(classes.loadClass(parts().get(0)).getDeclaredMethods())
                    .filter(method -> method.getName().equals(parts().get(1)))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("there is no test " + test));
        }
    }
}
